package dev.rensa.service.books;

import dev.rensa.protocol.api.asset.StatementView;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The statement of an asset as a table for spreadsheets. Every row names the asset and the period, so the tables of
 * several months can be joined and summed. Refunds and revocations are already subtracted from the other rows.
 */
public final class StatementCsv {

    private final StatementView statement;
    private final CsvTable table;
    private final @Nullable Map<String, String> names;

    private StatementCsv(StatementView statement, CsvTable table, @Nullable Map<String, String> names) {
        this.names = names;
        this.statement = statement;
        this.table = table;
    }

    /** A response that a browser saves as {@code POINT-2027-03-01-2027-03-31.csv}. */
    public static Response response(StatementView statement) {
        return response(statement, null);
    }

    /**
     * The same with a last column {@code shop_name}.
     *
     * @param names of shops by their addresses; null for a service that knows none
     */
    public static Response response(StatementView statement, @Nullable Map<String, String> names) {
        String name = statement.definition().symbol() + "-" + statement.from() + "-" + statement.to();
        return Response.ok(toBytes(statement, names), CsvTable.MEDIA_TYPE)
                .header(HttpHeaders.CONTENT_DISPOSITION, CsvTable.attachment(name))
                .build();
    }

    public static byte[] toBytes(StatementView statement) {
        return toBytes(statement, null);
    }

    private static byte[] toBytes(StatementView statement, @Nullable Map<String, String> names) {
        List<String> columns = new ArrayList<>(List.of("asset", "from", "to", "period", "item", "shop", "quantity"));
        if (names != null) {
            columns.add("shop_name");
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            CsvTable table = new CsvTable(out, columns.toArray(String[]::new));
            new StatementCsv(statement, table, names).writeRows();
            table.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private void writeRows() throws IOException {
        row("opening", null, statement.opening().outstanding());
        row("issued", null, statement.issued());
        row("redeemed", null, statement.redeemed());
        row("expired", null, statement.expired());
        row("closing", null, statement.closing().outstanding());
        rowUnlessZero("refunded", null, statement.refunded());
        rowUnlessZero("revoked", null, statement.revoked());
        for (StatementView.ShopView shop : statement.shops()) {
            row("shop", shop.shop(), shop.redeemed());
            rowUnlessZero("shop-refunded", shop.shop(), shop.refunded());
            if (shop.hasIssues()) {
                row("shop-issued", shop.shop(), shop.issued());
            }
            rowUnlessZero("shop-revoked", shop.shop(), shop.revoked());
        }
        if (statement.unlisted() != 0 || statement.unlistedRefunds() != 0) {
            row("unlisted", null, statement.unlisted());
        }
        rowUnlessZero("unlisted-refunded", null, statement.unlistedRefunds());
        if (!statement.issuesComplete() && (statement.issued() != 0 || statement.revoked() != 0)) {
            long listed = statement.shops().stream()
                    .mapToLong(StatementView.ShopView::issued)
                    .sum();
            row("unlisted-issued", null, statement.issued() - listed);
        }
    }

    private void rowUnlessZero(String item, @Nullable String shop, long units) throws IOException {
        if (units != 0) {
            row(item, shop, units);
        }
    }

    private void row(String item, @Nullable String shop, long units) throws IOException {
        table.text(statement.definition().symbol())
                .text(statement.from())
                .text(statement.to())
                .text(statement.closed() ? "closed" : "open")
                .text(item)
                .text(shop)
                .amount(units, statement.definition().decimals());
        if (names != null) {
            table.text(shop == null ? null : names.get(shop));
        }
        table.endRow();
    }
}
