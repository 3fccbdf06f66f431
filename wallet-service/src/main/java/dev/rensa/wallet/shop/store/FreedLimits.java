package dev.rensa.wallet.shop.store;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.shop.sale.LimitKind;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleRefund;
import dev.rensa.wallet.shop.sale.SaleStore;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.TransferId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Adds up what no longer counts against a till's daily limit. It reads only refunds and sales that had trouble. */
final class FreedLimits {

    /** The expression keeps the planner from an index of all the day's sales. */
    private static final String OF_TILL = " sale.shop || '' = ? AND sale.till = ? AND sale.asset = ? AND sale.day = ?";

    /** More than the clocks of replicas differ. */
    private static final long CLOCK_MARGIN_MILLIS = 3_600_000;

    private FreedLimits() {}

    static long read(Database database, SaleStore.Tally tally) {
        boolean isCharge = tally.kind() == LimitKind.CHARGE;
        if (!isCharge && tally.kind() != LimitKind.EARN) {
            return 0;
        }
        List<Object> key = List.of(
                tally.seller().shop().toHex(),
                tally.seller().till(),
                tally.asset().toHex(),
                tally.day().number());
        List<SaleRefund> refunds = database.query(
                SaleRows.REFUNDS + " CROSS JOIN sale WHERE sale.id = sale_id AND sale_refund.shop = ?"
                        + " AND sale_refund.day = sale.day AND" + OF_TILL,
                SaleRows::refund,
                key.getFirst(),
                key);
        List<Sale> failed = new ArrayList<>();
        for (List<String> ids : Sql.chunks(troubled(database, tally))) {
            failed.addAll(database.query(
                    SaleRows.SALES + " WHERE" + OF_TILL + " AND sale.id IN " + Sql.placeholders(ids.size()),
                    SaleRows::sale,
                    key,
                    ids));
        }
        return LongStream.concat(
                        refunds.stream()
                                .filter(each -> each.step().isFinal())
                                .mapToLong(each -> isCharge ? each.refunded() : each.takenBack()),
                        failed.stream().mapToLong(sale -> isCharge ? unspent(sale) : unearned(sale)))
                .sum();
    }

    /** Also has sales of other tills. The key of a sale's transfer has the sale's id after a word of four letters. */
    private static List<String> troubled(Database database, SaleStore.Tally tally) {
        return database.query(
                "SELECT CAST(id AS TEXT) FROM sale WHERE day = ? AND (earn_code IS NOT NULL OR parts IS NOT NULL)"
                        + " UNION SELECT SUBSTR(COALESCE(idempotency_key, former_key, ''), 6, 32) FROM sent"
                        + " WHERE id >= unhex(?) AND " + TransferRows.UNPAID,
                row -> row.getString(1),
                tally.day().number(),
                TransferId.lowestAt(firstMillis(database, tally) - CLOCK_MARGIN_MILLIS)
                        .value());
    }

    /** When the till's day began by the wallet's clock. A sale that has returned has the ledger's time instead. */
    private static long firstMillis(Database database, SaleStore.Tally tally) {
        return database.first(
                        "SELECT at, COALESCE(spend_transfer, earn_transfer) FROM sale"
                                + " WHERE shop = ? AND day = ? AND till = ? ORDER BY at LIMIT 1",
                        row -> Math.min(row.getLong(1), new TransferId(row.getString(2)).timeMillis()),
                        tally.seller().shop().toHex(),
                        tally.day().number(),
                        tally.seller().till())
                .orElse(Long.MAX_VALUE);
    }

    private static long unspent(Sale sale) {
        return sale.terms().spent() - sale.taken();
    }

    private static long unearned(Sale sale) {
        return sale.earning().isFailed() ? sale.terms().earned() : 0;
    }
}
