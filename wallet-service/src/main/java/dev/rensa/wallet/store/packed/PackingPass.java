package dev.rensa.wallet.store.packed;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One walk through the payments of a kind, which packs those that have been final for a time. After the walk it follows
 * the payments that were too young, in full batches. So a busy wallet packs evenly. Not thread-safe.
 */
final class PackingPass {
    /** Payments per transaction. SQLite's other writers wait for about a tenth of a second. */
    static final int BATCH = 16 * Segments.PAYMENTS;

    /** Queries per step, where few payments can be packed. */
    private static final int MAX_QUERIES = 32;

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
    private final long ageMillis;

    /** The values of {@link #order} in the last row that was looked at. */
    private List<Object> cursor = List.of();

    /** The same for the last row that was old enough. */
    private List<Object> lastOld = List.of();

    private boolean hasWalked;
    private long nextBatchMillis;
    private long keptRows;

    /** A row with its values of {@link #order}. */
    private record Candidate(List<Object> key, String network, String id, long updatedAtMillis, boolean isDue) {}

    PackingPass(Database database, PaymentKind kind, Duration age) {
        this.database = database;
        this.kind = kind;
        this.order = kind == PaymentKind.TRANSFER ? List.of("id") : List.of("chain", "height", "position", "id");
        this.ageMillis = age.toMillis();
    }

    /** Its parameter is the time before which a payment must have become final. */
    private String due() {
        return "state = 'final' AND chain = 0 AND updated_at < ?"
                + (kind == PaymentKind.TRANSFER ? UNREFERENCED : ALIKE);
    }

    /** The condition that these operations, if there are any, fit into one row of the index. */
    private static String alike(String operations) {
        return " AND (SELECT DISTINCT asset || counterparty || memo FROM " + operations + " LIMIT 1 OFFSET 1) IS NULL";
    }

    boolean hasWalked() {
        return hasWalked;
    }

    boolean hasWork(long nowMillis) {
        return !hasWalked || nowMillis > nextBatchMillis;
    }

    /** The old rows that it could not pack. The next pass must read them again. */
    long keptRows() {
        return keptRows;
    }

    /** Packs the next payments. Returns false if an older version prevents that. */
    boolean step(long nowMillis) {
        long before = nowMillis - ageMillis;
        List<Candidate> due = database.snapshot(sql -> hasWalked ? follow(sql, before) : walk(sql, before));
        Map<String, List<String>> byNetwork = due.stream()
                .collect(Collectors.groupingBy(
                        Candidate::network, Collectors.mapping(Candidate::id, Collectors.toList())));
        return byNetwork.isEmpty()
                || database.writeRowByRow(sql -> {
                    Segments segments = new Segments(sql, database.dialect());
                    segments.lock();
                    if (!PackingSwitch.isEnabled(sql) || !PackingSwitch.shutOutOlderVersions(sql)) {
                        return false;
                    }
                    for (Map.Entry<String, List<String>> ids : byNetwork.entrySet()) {
                        pack(sql, segments, ids.getKey(), ids.getValue(), before);
                    }
                    return true;
                });
    }

    private List<Candidate> walk(Sql sql, long beforeMillis) throws SQLException {
        List<Candidate> due = new ArrayList<>();
        for (int queries = 0; queries < MAX_QUERIES && !hasWalked && due.size() < BATCH; queries++) {
            List<Candidate> rows = page(sql, beforeMillis);
            int seen = 0;
            for (; seen < rows.size() && due.size() < BATCH; seen++) {
                pass(rows.get(seen), beforeMillis, due);
            }
            hasWalked = seen == rows.size() && rows.size() < BATCH;
        }
        if (hasWalked) {
            cursor = lastOld;
        }
        return due;
    }

    /** Waits until a whole batch is old enough, because a few payments compress badly. */
    private List<Candidate> follow(Sql sql, long beforeMillis) throws SQLException {
        List<Candidate> rows = page(sql, beforeMillis);
        long newest =
                rows.size() < BATCH ? beforeMillis + ageMillis : rows.getLast().updatedAtMillis();
        nextBatchMillis = newest + ageMillis;
        List<Candidate> due = new ArrayList<>();
        if (newest < beforeMillis) {
            rows.forEach(row -> pass(row, beforeMillis, due));
        }
        return due;
    }

    private void pass(Candidate row, long beforeMillis, List<Candidate> due) {
        cursor = row.key();
        if (row.updatedAtMillis() < beforeMillis) {
            lastOld = cursor;
            keptRows += row.isDue() ? 0 : 1;
        }
        if (row.isDue()) {
            due.add(row);
        }
    }

    private List<Candidate> page(Sql sql, long beforeMillis) throws SQLException {
        String columns = String.join(", ", order);
        String after = cursor.isEmpty() ? "" : " WHERE (" + columns + ") > " + Sql.placeholders(order.size());
        return sql.queryWithFreshPlan(
                "SELECT network, updated_at, CASE WHEN " + due() + " THEN 1 ELSE 0 END, " + columns + " FROM "
                        + kind.table() + after + " ORDER BY " + columns + " LIMIT " + BATCH,
                row -> {
                    List<Object> key = new ArrayList<>();
                    for (String column : order) {
                        key.add(row.getObject(column));
                    }
                    return new Candidate(
                            key, row.getString(1), (String) key.getLast(), row.getLong(2), row.getInt(3) == 1);
                },
                beforeMillis,
                cursor);
    }

    /** Reads the rows again, because they may have changed. One that a replica is changing stays for the next pass. */
    private void pack(Sql sql, Segments segments, String network, List<String> ids, long beforeMillis)
            throws SQLException {
        String locked = database.isShared() ? " FOR UPDATE SKIP LOCKED" : "";
        List<Object> keys = parameters(network, ids);
        String columns = "*, CASE WHEN " + due() + " THEN 1 ELSE 0 END AS due";
        Map<String, List<PackedRow>> rows = select(sql, 0, columns + from(0, ids.size()) + locked, beforeMillis, keys);
        Map<String, List<PackedRow>> events = select(sql, 1, "*" + from(1, ids.size()), keys);
        Map<String, List<PackedRow>> operations = select(sql, 2, "*" + from(2, ids.size()), keys);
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
            if (database.isShared()) {
                sql.updateWithFreshPlan("DELETE" + from(part, packed.size()), parameters(network, packed));
            } else {
                // SQLite keeps a copy of all pages that one statement changes.
                sql.batch("DELETE" + from(part, 1), packed, id -> Sql.values(parameters(network, List.of(id))));
            }
        }
    }

    /** The rows of one of the kind's tables, by their payment. */
    private Map<String, List<PackedRow>> select(Sql sql, int part, String query, Object... parameters)
            throws SQLException {
        List<String> labels = new ArrayList<>();
        return sql.queryWithFreshPlan("SELECT " + query, row -> read(row, labels), parameters).stream()
                .collect(Collectors.groupingBy(row -> row.text(idColumn(part))));
    }

    private String from(int part, int ids) {
        return " FROM " + kind.tables().get(part) + " WHERE " + (kind == PaymentKind.RECEIVED ? "network = ? AND " : "")
                + idColumn(part) + " IN " + Sql.placeholders(ids);
    }

    private List<Object> parameters(String network, List<String> ids) {
        return kind == PaymentKind.RECEIVED ? List.of(network, ids) : List.of(ids);
    }

    private String idColumn(int part) {
        return part == 0 ? "id" : kind.reference();
    }

    /** The first row fills the labels, because asking SQLite for one costs as much as reading a value. */
    private static PackedRow read(ResultSet row, List<String> labels) throws SQLException {
        if (labels.isEmpty()) {
            ResultSetMetaData columns = row.getMetaData();
            for (int column = 1; column <= columns.getColumnCount(); column++) {
                labels.add(columns.getColumnLabel(column));
            }
        }
        Map<String, Object> values = LinkedHashMap.newLinkedHashMap(labels.size());
        for (int column = 1; column <= labels.size(); column++) {
            Object value = row.getObject(column);
            if (value != null) {
                values.put(labels.get(column - 1), value instanceof Integer small ? (Object) small.longValue() : value);
            }
        }
        return new PackedRow(values);
    }
}
