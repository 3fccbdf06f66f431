package dev.rensa.wallet.shop.api;

import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.CsvTable;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.shop.settlement.Settlement;
import dev.rensa.wallet.shop.settlement.ShopEntry;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.Set;

/** Converts one settlement to JSON and CSV. */
record SettlementPresenter(
        Presenter presenter,
        String shop,
        AssetDefinition asset,
        Day first,
        Day last,
        Settlement settlement,
        ShopsPage ofNode) {

    SettlementViews.SettlementView view(int limit) {
        Settlement.Sums sums = settlement.sums();
        Set<ShopEntry> doubtful = settlement.doubtful().keySet();
        return new SettlementViews.SettlementView(
                shop,
                asset.id().toHex(),
                asset.symbol(),
                first.toString(),
                last.toString(),
                settlement.height(),
                settlement.isClosed(),
                settlement.isComplete(),
                settlement.differsFromNode(),
                figure(sums.sold()),
                figure(sums.refunded()),
                figure(sums.owed()),
                figure(-doubtful.stream().mapToLong(ShopEntry::amount).sum()),
                figure(ofNode.shops().stream()
                        .mapToLong(StatementView.ShopView::issued)
                        .sum()),
                figure(ofNode.shops().stream()
                        .mapToLong(StatementView.ShopView::revoked)
                        .sum()),
                ofNode.issuesComplete(),
                sums.count(),
                settlement.entries().get().limit(limit).map(this::row).toList(),
                doubtful.stream().limit(limit).map(this::row).toList());
    }

    String fileName() {
        return "settlement-" + asset.symbol() + "-" + last;
    }

    /** The sum is the last row, so a table that was cut off lacks it. */
    void write(OutputStream out) throws IOException {
        CsvTable table = new CsvTable(
                out, "time", "kind", "memo", "amount", "symbol", "marks", "customer", "id", "transaction", "sale");
        Settlement.Sums written = Settlement.Sums.NONE;
        Iterator<ShopEntry> entries = settlement.entries().get().iterator();
        while (entries.hasNext()) {
            ShopEntry entry = entries.next();
            written = written.plus(entry);
            SettlementViews.SettlementRowView row = row(entry);
            table.time(row.atMillis(), asset.offset()).text(row.kind()).text(row.memo());
            table.amount(row.amount(), asset.decimals()).text(asset.symbol()).text(String.join(" ", row.marks()));
            table.text(row.customer()).text(row.id());
            table.text(row.transactionId()).text(row.sale()).endRow();
        }
        table.empty(1).text("owed").empty(1).amount(written.owed(), asset.decimals());
        table.text(asset.symbol()).text(markOfSum(written)).empty(4).endRow();
        table.flush();
    }

    /** A search through older blocks can add entries after the refunds were checked. */
    private String markOfSum(Settlement.Sums written) {
        if (!settlement.isComplete() || !written.equals(settlement.sums())) {
            return "incomplete";
        }
        return settlement.differsFromNode() ? "differs-from-node" : "";
    }

    private SettlementViews.SettlementRowView row(ShopEntry entry) {
        TransactionId sale = entry.refunds();
        return new SettlementViews.SettlementRowView(
                entry.payment().toHex(),
                sale == null ? "sale" : "refund",
                entry.atMillis(),
                entry.amount(),
                CsvTable.decimal(entry.amount(), asset.decimals()),
                entry.memo(),
                presenter.address(entry.customer()),
                settlement.marksOf(entry),
                entry.height(),
                entry.transaction().toHex(),
                sale == null ? null : sale.toHex());
    }

    private SaleViews.Figure figure(long units) {
        return SaleViews.Figure.of(asset, units);
    }
}
