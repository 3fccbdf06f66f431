package dev.rensa.wallet.store.conversion;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Moves payments out of the tables of releases up to 0.6. Each step deletes what it has converted, in the caller's
 * transaction, so the remaining rows are the whole state of a conversion. Discard the object if a transaction fails.
 */
public final class OldTables {
    /** The tables that stay, with the prefix {@code old_}. They are empty except during a conversion. */
    public static final List<String> RENAMED = List.of(
            "transfer",
            "transfer_event",
            "payout_line",
            "former_transaction",
            "received_payment",
            "received_event",
            "packed_segment");

    /** The tables that only helped to find payments. */
    public static final List<String> DROPPED =
            List.of("transfer_operation", "received_operation", "packed_transfer", "packed_received", "packed_span");

    /** A transfer of a payout can take 100 KB of memory. */
    private static final int PAYMENTS_PER_STEP = 256;

    private static final int PAYMENTS_PER_SEGMENT = 16;

    // A step begins where the last one ended, because PostgreSQL would read the deleted rows again.
    private long segment;
    private String transfer = "";
    private List<Object> received = List.of(Integer.MIN_VALUE, 0L, 0, "", "");

    /** Whether payments wait for their conversion. */
    public static boolean havePayments(Sql sql) throws SQLException {
        return sql.number("SELECT 1 FROM old_packed_segment UNION ALL SELECT 1 FROM old_transfer"
                        + " UNION ALL SELECT 1 FROM old_received_payment LIMIT 1")
                == 1;
    }

    /** The remaining payments, if each segment were full. */
    static long rows(Sql sql) throws SQLException {
        return sql.number("SELECT (SELECT COUNT(*) FROM old_transfer) + (SELECT COUNT(*) FROM old_received_payment)"
                + " + " + PAYMENTS_PER_SEGMENT + " * (SELECT COUNT(*) FROM old_packed_segment)");
    }

    /** Converts the payments of a backup that was just imported. */
    public static void convertAll(Sql sql, Dialect dialect) throws SQLException {
        ConversionLog log = new ConversionLog(rows(sql));
        OldTables tables = new OldTables();
        for (int rows = tables.step(sql); rows > 0; rows = tables.step(sql)) {
            log.converted(rows);
        }
        finish(sql, dialect);
    }

    /** Lets PostgreSQL free the space of the deleted rows. */
    static void finish(Sql sql, Dialect dialect) throws SQLException {
        if (havePayments(sql)) {
            throw new SQLException("some payments of the old form were not converted");
        }
        if (dialect == Dialect.POSTGRESQL) {
            sql.execute("TRUNCATE old_" + String.join(", old_", RENAMED));
        }
    }

    /** Converts the next payments. Returns their number as {@link #rows} counts it, and 0 at the end. */
    int step(Sql sql) throws SQLException {
        int rows = moveSegments(sql);
        if (rows == 0) {
            rows = moveTransfers(sql);
        }
        return rows == 0 ? moveReceived(sql) : rows;
    }

    private int moveSegments(Sql sql) throws SQLException {
        List<OldPayment> transfers = new ArrayList<>();
        List<OldPayment> payments = new ArrayList<>();
        List<Long> ids = sql.queryWithFreshPlan(
                "SELECT id, data FROM old_packed_segment WHERE id > ? ORDER BY id LIMIT ?",
                row -> {
                    // The content tells the kind, because no checksum covers the segment's column "kind".
                    for (OldPayment payment : SegmentFormat.decode(row.getLong(1), row.getBytes(2))) {
                        (payment.isSent() ? transfers : payments).add(payment);
                    }

                    return row.getLong(1);
                },
                segment,
                PAYMENTS_PER_STEP / PAYMENTS_PER_SEGMENT);
        if (!ids.isEmpty()) {
            OldTransfers.write(sql, transfers);
            OldReceived.write(sql, payments);
            delete(sql, "old_packed_segment WHERE id > ? AND id <= ?", List.of(segment, ids.getLast()), ids.size());
            segment = ids.getLast();
        }
        return ids.size() * PAYMENTS_PER_SEGMENT;
    }

    private int moveTransfers(Sql sql) throws SQLException {
        List<OldRow> rows = OldRow.query(
                sql, "SELECT * FROM old_transfer WHERE id > ? ORDER BY id LIMIT ?", transfer, PAYMENTS_PER_STEP);
        if (rows.isEmpty()) {
            return 0;
        }
        List<String> range = List.of(transfer, rows.getLast().text("id"));
        String among = " WHERE transfer_id > ? AND transfer_id <= ?";
        List<OldRow> events = OldRow.query(sql, "SELECT * FROM old_transfer_event" + among, range);
        OldTransfers.write(sql, join(rows, events, "transfer_id"));
        int lines = sql.updateWithFreshPlan(
                "INSERT INTO payout_transfer (payout_id, line, transfer_id, line_count)"
                        + " SELECT payout_id, line, unhex(transfer_id), COALESCE(line_count, 1) FROM old_payout_line"
                        + among,
                range);
        int replaced = sql.updateWithFreshPlan(
                "INSERT INTO replaced_transaction (transaction_id, transfer_id, raw)"
                        + " SELECT unhex(transaction_id), unhex(transfer_id), unhex(raw) FROM old_former_transaction"
                        + among,
                range);
        delete(sql, "old_payout_line" + among, range, lines);
        delete(sql, "old_former_transaction" + among, range, replaced);
        delete(sql, "old_transfer_event" + among, range, events.size());
        delete(sql, "old_transfer WHERE id > ? AND id <= ?", range, rows.size());
        transfer = range.getLast();
        return rows.size();
    }

    /** In the order of the ledger, the events of a step lie close together and share rows of the event log. */
    private int moveReceived(Sql sql) throws SQLException {
        List<String> order = List.of("chain", "height", "position", "id", "network");
        List<OldRow> rows = OldRow.query(
                sql,
                "SELECT * FROM old_received_payment WHERE (%1$s) > (?, ?, ?, ?, ?) ORDER BY %1$s LIMIT ?"
                        .formatted(String.join(", ", order)),
                received,
                PAYMENTS_PER_STEP);
        for (List<OldRow> ofNetwork : rows.stream()
                .collect(Collectors.groupingBy(row -> row.text("network")))
                .values()) {
            List<Object> keys = List.of(
                    ofNetwork.getFirst().text("network"),
                    ofNetwork.stream().map(row -> row.text("id")).toList());
            String among = " IN " + Sql.placeholders(ofNetwork.size());
            String ownEvents = "old_received_event WHERE network = ? AND payment_id" + among;
            List<OldRow> events = OldRow.query(sql, "SELECT * FROM " + ownEvents, keys);
            OldReceived.write(sql, join(ofNetwork, events, "payment_id"));
            delete(sql, ownEvents, keys, events.size());
            delete(sql, "old_received_payment WHERE network = ? AND id" + among, keys, ofNetwork.size());
        }
        if (!rows.isEmpty()) {
            received = order.stream()
                    .map(column ->
                            Objects.requireNonNull(rows.getLast().values().get(column)))
                    .toList();
        }
        return rows.size();
    }

    private static List<OldPayment> join(List<OldRow> rows, List<OldRow> events, String reference) {
        Map<String, List<OldRow>> byPayment =
                events.stream().collect(Collectors.groupingBy(event -> event.text(reference)));
        return rows.stream()
                .map(row -> new OldPayment(row, byPayment.getOrDefault(row.text("id"), List.of())))
                .toList();
    }

    private static void delete(Sql sql, String rows, List<?> parameters, int converted) throws SQLException {
        if (sql.updateWithFreshPlan("DELETE FROM " + rows, parameters) != converted) {
            throw new SQLException("payments of the old form changed during their conversion");
        }
    }
}
