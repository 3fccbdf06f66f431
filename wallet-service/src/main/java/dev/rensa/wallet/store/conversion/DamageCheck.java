package dev.rensa.wallet.store.conversion;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.TransferId;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Finds a damaged row before the conversion begins, because no release can use a database whose conversion is stuck. */
final class DamageCheck {
    private static final Logger LOG = Logger.getLogger(DamageCheck.class);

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
        ofReferences(sql);
    }

    /** A damaged id shows as a reference that leads nowhere. */
    private static void ofReferences(Sql sql) throws SQLException {
        LOG.info("Checking the references between the tables");
        for (String table : List.of("transfer_event", "former_transaction", "payout_line")) {
            requireParent(sql, table, "transfer_id", "transfer WHERE id = child.transfer_id");
        }
        for (String table : List.of("transfer", "received_payment")) {
            requireParent(sql, table, "id", "wallet WHERE id = child.wallet_id");
        }
        requireParent(sql, "payout_line", "transfer_id", "payout WHERE id = child.payout_id");
        requireParent(
                sql,
                "received_event",
                "payment_id",
                "received_payment WHERE network = child.network AND id = child.payment_id");
    }

    private static void requireParent(Sql sql, String table, String paymentColumn, String parent) throws SQLException {
        String query = "SELECT %s FROM %s AS child WHERE NOT EXISTS (SELECT 1 FROM %s)"
                .formatted(paymentColumn, table, parent);
        sql.forEach(query, row -> {
            throw damaged(row.getString(1), table, new SQLException("there is no " + parent));
        });
    }

    /** Verifies the checksums of the packed payments. */
    static void ofSegments(Sql sql) throws SQLException {
        LOG.info("Checking the packed payments");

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
        LOG.infof("Checking the table %s", table);
        Sql.RowMapper<OldRow> mapper = OldRow.mapper();
        sql.forEach("SELECT * FROM " + table, row -> {
            try {
                parser.accept(mapper.map(row));
            } catch (RuntimeException e) {
                throw damaged(row.getString(paymentColumn), table, e);
            }
        });
    }

    private static SQLException damaged(@Nullable String payment, String table, Exception cause) {
        return new SQLException("payment " + payment + " in the table " + table + " is damaged", cause);
    }
}
