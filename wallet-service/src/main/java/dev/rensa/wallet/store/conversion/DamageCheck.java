package dev.rensa.wallet.store.conversion;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.TransferId;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.function.Consumer;

/** Finds a damaged row before the conversion begins, because no release can use a database whose conversion is stuck. */
final class DamageCheck {

    private DamageCheck() {}

    /** Parses the payments that are not packed, and their events. All releases have the columns that this needs. */
    static void ofRows(Sql sql) throws SQLException {
        parse(sql, "transfer", "id", OldTransfers::transfer);
        parse(sql, "transfer_event", "transfer_id", row -> {
            OldTransfers.step(new TransferId(row.text("transfer_id")), row);
            row.eventNumber();
        });
        parse(sql, "former_transaction", "transfer_id", row -> parseHex(row, "transaction_id", "raw"));
        parse(sql, "received_payment", "id", row -> {
            OldReceived.payment(row);
            parseHex(row, "request_id");
        });
        parse(sql, "received_event", "payment_id", row -> OldReceived.step(row, 0));
    }

    /** Verifies the checksums of the packed payments. */
    static void ofSegments(Sql sql) throws SQLException {
        sql.forEach(
                "SELECT id, data FROM packed_segment", row -> SegmentFormat.expand(row.getLong(1), row.getBytes(2)));
    }

    private static void parseHex(OldRow row, String... columns) {
        for (String column : columns) {
            row.parsed(column, HexFormat.of()::parseHex);
        }
    }

    private static void parse(Sql sql, String table, String paymentColumn, Consumer<OldRow> parser)
            throws SQLException {
        Sql.RowMapper<OldRow> mapper = OldRow.mapper();
        sql.forEach("SELECT * FROM " + table, row -> {
            try {
                parser.accept(mapper.map(row));
            } catch (RuntimeException e) {
                throw new SQLException(
                        "payment " + row.getString(paymentColumn) + " in the table " + table + " is damaged", e);
            }
        });
    }
}
