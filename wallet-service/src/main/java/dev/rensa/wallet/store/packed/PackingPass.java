package dev.rensa.wallet.store.packed;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One walk through the payments of a kind, which packs those that have been final since a time. Not thread-safe. */
final class PackingPass {
    /** Payments per transaction. SQLite's other writers wait for some milliseconds. */
    private static final int BATCH = 8 * Segments.PAYMENTS;

    /** Queries per step, where few payments can be packed. */
    private static final int MAX_QUERIES = 64;

    /** PostgreSQL could evaluate EXISTS by reading the whole table, but not a subquery with a limit. */
    private static final String UNREFERENCED = " AND former_key IS NULL"
            + " AND (SELECT 1 FROM payout_line WHERE transfer_id = transfer.id LIMIT 1) IS NULL"
            + " AND (SELECT 1 FROM former_transaction WHERE transfer_id = transfer.id LIMIT 1) IS NULL"
            + alike("transfer_operation WHERE transfer_id = transfer.id");

    private static final String ALIKE = alike(
            "received_operation AS op WHERE op.network = received_payment.network AND payment_id = received_payment.id");

    private final Database database;
    private final PaymentKind kind;
    private final List<String> order;
    private final String dueColumn;

    /** The values of {@link #order} in the last row that was looked at. */
    private List<Object> cursor = List.of();

    private boolean isOver;

    PackingPass(Database database, PaymentKind kind, long beforeMillis) {
        boolean isSent = kind == PaymentKind.TRANSFER;
        this.database = database;
        this.kind = kind;
        this.order = isSent ? List.of("id") : List.of("chain", "height", "position", "id");
        this.dueColumn = "CASE WHEN state = 'final' AND chain = 0 AND updated_at < " + beforeMillis
                + (isSent ? UNREFERENCED : ALIKE) + " THEN 1 ELSE 0 END AS due";
    }

    /** The condition that these operations, if there are any, fit into one row of the index. */
    private static String alike(String operations) {
        return " AND (SELECT COUNT(DISTINCT asset || counterparty || memo) FROM " + operations + ") <= 1";
    }

    boolean isOver() {
        return isOver;
    }

    /** Packs the next payments. Returns false if an older version prevents that. */
    boolean step() {
        Map<String, List<String>> byNetwork = database.snapshot(this::next).stream()
                .collect(Collectors.groupingBy(
                        row -> row.text("network"), Collectors.mapping(row -> row.text("id"), Collectors.toList())));
        return byNetwork.isEmpty()
                || database.writeAndGet(sql -> {
                    Segments segments = new Segments(sql, database.dialect());
                    segments.lock();
                    if (!PackingSwitch.isEnabled(sql) || !PackingSwitch.shutOutOlderVersions(sql)) {
                        return false;
                    }
                    for (Map.Entry<String, List<String>> ids : byNetwork.entrySet()) {
                        pack(sql, segments, ids.getKey(), ids.getValue());
                    }
                    return true;
                });
    }

    private List<PackedRow> next(Sql sql) throws SQLException {
        String columns = String.join(", ", order);
        List<PackedRow> due = new ArrayList<>();
        for (int queries = 0; queries < MAX_QUERIES && !isOver && due.size() < BATCH; queries++) {
            String after = cursor.isEmpty() ? "" : " WHERE (" + columns + ") > " + Sql.placeholders(order.size());
            List<PackedRow> rows = sql.queryWithFreshPlan(
                    "SELECT network, " + columns + ", " + dueColumn + " FROM " + kind.table() + after + " ORDER BY "
                            + columns + " LIMIT " + BATCH,
                    PackingPass::read,
                    cursor);
            int seen = 0;
            for (; seen < rows.size() && due.size() < BATCH; seen++) {
                PackedRow row = rows.get(seen);
                cursor = new ArrayList<>(row.valuesOf(order));
                if (row.number("due") == 1) {
                    due.add(row);
                }
            }
            isOver = seen == rows.size() && rows.size() < BATCH;
        }
        return due;
    }

    /** Reads the rows again, because they may have changed. One that a replica is changing stays for the next pass. */
    private void pack(Sql sql, Segments segments, String network, List<String> ids) throws SQLException {
        String locked = database.isShared() ? " FOR UPDATE SKIP LOCKED" : "";
        Map<String, List<PackedRow>> rows = select(sql, 0, "*, " + dueColumn, locked, network, ids);
        Map<String, List<PackedRow>> events = select(sql, 1, "*", "", network, ids);
        Map<String, List<PackedRow>> operations = select(sql, 2, "*", "", network, ids);
        List<PackedPayment> payments = new ArrayList<>();
        for (String id : ids.stream().filter(rows::containsKey).toList()) {
            PackedRow row = rows.getOrDefault(id, List.of()).getFirst();
            boolean isDue = Long.valueOf(1).equals(row.values().remove("due"));
            List<PackedRow> history = events.getOrDefault(id, List.of()).stream()
                    .sorted(Comparator.comparingLong(event -> event.number("seq")))
                    .toList();
            PackedPayment payment = new PackedPayment(kind, row, history, operations.getOrDefault(id, List.of()));
            if (isDue && payment.fitsIndex()) {
                payments.add(payment);
            }
        }
        if (payments.isEmpty()) {
            return;
        }
        segments.write(payments);
        List<String> packed = payments.stream().map(PackedPayment::id).toList();
        for (int part = kind.tables().size() - 1; part >= 0; part--) {
            sql.updateWithFreshPlan("DELETE" + from(part, packed), parameters(network, packed));
        }
    }

    /** The rows of one of the kind's tables, by their payment. */
    private Map<String, List<PackedRow>> select(
            Sql sql, int part, String columns, String end, String network, List<String> ids) throws SQLException {
        return sql
                .queryWithFreshPlan(
                        "SELECT " + columns + from(part, ids) + end, PackingPass::read, parameters(network, ids))
                .stream()
                .collect(Collectors.groupingBy(row -> row.text(idColumn(part))));
    }

    private String from(int part, List<String> ids) {
        return " FROM " + kind.tables().get(part) + " WHERE " + (kind == PaymentKind.RECEIVED ? "network = ? AND " : "")
                + idColumn(part) + " IN " + Sql.placeholders(ids.size());
    }

    private List<Object> parameters(String network, List<String> ids) {
        return kind == PaymentKind.RECEIVED ? List.of(network, ids) : List.of(ids);
    }

    private String idColumn(int part) {
        return part == 0 ? "id" : kind.reference();
    }

    private static PackedRow read(ResultSet row) throws SQLException {
        ResultSetMetaData columns = row.getMetaData();
        Map<String, Object> values = new LinkedHashMap<>();
        for (int column = 1; column <= columns.getColumnCount(); column++) {
            Object value = row.getObject(column);
            if (value != null) {
                values.put(
                        columns.getColumnLabel(column),
                        value instanceof Integer small ? (Object) small.longValue() : value);
            }
        }
        return new PackedRow(values);
    }
}
