package dev.rensa.wallet.store.packed;

import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads, writes and unpacks segments, in the caller's transaction or snapshot. */
public final class Segments {
    /** The tables of packed payments. */
    public static final List<String> TABLES =
            List.of("packed_segment", "packed_span", "packed_transfer", "packed_received");

    /** More payments would compress a little better, and make each lookup slower. */
    static final int PAYMENTS = 16;

    /** {@code packed_span} names the segments that have events in each span of so many numbers. Never changes. */
    static final int SPAN = 256;

    /** "packed" in ASCII. */
    private static final long ADVISORY_LOCK = 0x7061636b6564L;

    private final Sql sql;
    private final Dialect dialect;

    public Segments(Sql sql, Dialect dialect) {
        this.sql = sql;
        this.dialect = dialect;
    }

    /**
     * A row of an index.
     *
     * @param id the digits of the payment's id that the index contains
     */
    public record Entry(String id, long place, int segment) {
        public static final String COLUMNS = "id, place, segment";
        public static final Sql.RowMapper<Entry> MAPPER =
                row -> new Entry(HexFormat.of().formatHex(row.getBytes(1)), row.getLong(2), row.getInt(3));
    }

    /** The payments of entries, in their order. */
    public List<PackedPayment> load(PaymentKind kind, List<Entry> entries) throws SQLException {
        Set<String> wanted = entries.stream().map(Entry::id).collect(Collectors.toSet());
        Map<String, PackedPayment> found = new HashMap<>();
        Predicate<String> isWanted = id -> wanted.contains(id.substring(0, PackedPayment.INDEXED_DIGITS));
        for (List<Integer> some :
                Sql.chunks(entries.stream().map(Entry::segment).distinct().toList())) {
            for (Map.Entry<Integer, List<PackedPayment>> segment : read(some, isWanted)) {
                for (PackedPayment payment : segment.getValue()) {
                    found.put(segment.getKey() + payment.id().substring(0, PackedPayment.INDEXED_DIGITS), payment);
                }
            }
        }
        List<PackedPayment> payments = new ArrayList<>();
        for (Entry entry : entries) {
            PackedPayment payment = found.get(entry.segment() + entry.id());
            if (payment == null || payment.kind() != kind) {
                throw new SQLException("segment " + entry.segment() + " lacks the payment " + entry.id());
            }
            payments.add(payment);
        }
        return payments;
    }

    /** The payments whose rows of the index meet a condition. */
    List<PackedPayment> select(PaymentKind kind, String condition, Object... parameters) throws SQLException {
        return load(kind, entries(kind, condition, parameters));
    }

    /** A plan that was stored while the index was empty would go on reading all of it. */
    List<Entry> entries(PaymentKind kind, String condition, Object... parameters) throws SQLException {
        return sql.queryWithFreshPlan(
                "SELECT " + Entry.COLUMNS + " FROM " + kind.index() + " WHERE " + condition, Entry.MAPPER, parameters);
    }

    List<Entry> entriesOf(PaymentKind kind, Collection<String> ids) throws SQLException {
        List<Entry> entries = new ArrayList<>();
        for (List<byte[]> chunk : Sql.chunks(ids.stream()
                .filter(PackedPayment::isId)
                .map(PackedPayment::indexed)
                .toList())) {
            entries.addAll(entries(kind, "id IN " + Sql.placeholders(chunk.size()), chunk));
        }
        return entries;
    }

    /** The packed ones among some payments, on any network. */
    public List<PackedPayment> find(PaymentKind kind, Collection<String> ids) throws SQLException {
        Set<String> wanted = Set.copyOf(ids);
        return load(kind, entriesOf(kind, wanted)).stream()
                .filter(payment -> wanted.contains(payment.id()))
                .toList();
    }

    /** A payment in the highest block up to a height that has one, or none. */
    public List<PackedRow> highestUpTo(PaymentKind kind, String network, long height) throws SQLException {
        String condition = "network = ? AND place < ? ORDER BY place DESC LIMIT 1";
        return select(kind, condition, PackedPayment.fingerprint(network), PackedPayment.placeAbove(height)).stream()
                .map(PackedPayment::row)
                .filter(row -> row.text("network").equals(network))
                .toList();
    }

    List<PackedPayment> read(int segment, Predicate<String> wanted) throws SQLException {
        return read(List.of(segment), wanted).stream()
                .findFirst()
                .orElseThrow(() -> new SQLException("segment " + segment + " is missing"))
                .getValue();
    }

    private List<Map.Entry<Integer, List<PackedPayment>>> read(List<Integer> segments, Predicate<String> wanted)
            throws SQLException {
        return sql.queryWithFreshPlan(
                "SELECT id, kind, data FROM packed_segment WHERE id IN " + Sql.placeholders(segments.size()),
                row -> Map.entry(
                        row.getInt(1),
                        decode(row.getInt(1), PaymentKind.valueOf(row.getString(2)), row.getBytes(3), wanted)),
                segments);
    }

    /** Takes the lock for packing and unpacking until the transaction ends. SQLite has only one writer. */
    public void lock() throws SQLException {
        if (dialect == Dialect.POSTGRESQL) {
            sql.execute("SELECT pg_advisory_xact_lock(" + ADVISORY_LOCK + ")");
        }
    }

    /** Stores payments of one kind. The caller has the lock, and deletes their rows. */
    void write(List<PackedPayment> payments) throws SQLException {
        PaymentKind kind = payments.getFirst().kind();
        long segment = sql.number("SELECT MAX(id) FROM packed_segment");
        List<List<@Nullable Object>> segments = new ArrayList<>();
        List<PackedRow> index = new ArrayList<>();
        List<PackedRow> spans = new ArrayList<>();
        for (int start = 0; start < payments.size(); start += PAYMENTS) {
            List<PackedPayment> some = payments.subList(start, Math.min(payments.size(), start + PAYMENTS));
            byte[] data = SegmentFormat.encode(some);
            if (!decode(segment + 1, kind, data, _ -> true).equals(some)) {
                throw new SQLException("payment " + some.getFirst().id() + " or a later one would change by packing");
            }
            long id = ++segment;
            segments.add(Sql.values(id, kind.name(), data));
            some.forEach(payment -> index.add(payment.indexRow(id)));
            spansOf(some).forEach(span -> spans.add(new PackedRow(Map.of("span", span, "segment", id))));
        }
        sql.batch(Sql.insert("packed_segment", "id, kind, data"), segments, row -> row);
        insert(kind.index(), index);
        insert("packed_span", spans);
    }

    /** Unpacks the payments with these ids, if they are packed. */
    public void unpack(PaymentKind kind, Collection<String> ids) throws SQLException {
        lock();
        unpack(entriesOf(kind, ids).stream().map(Entry::segment).distinct().toList());
    }

    /** Unpacks the payments of a network in blocks above a height. */
    public void unpackAbove(PaymentKind kind, String network, long height) throws SQLException {
        unpackWhere(
                kind,
                "network = ? AND place >= ?",
                PackedPayment.fingerprint(network),
                PackedPayment.placeAbove(height));
    }

    public void unpackNetwork(PaymentKind kind, String network) throws SQLException {
        unpackWhere(kind, "network = ?", PackedPayment.fingerprint(network));
    }

    public void unpackReceivedBy(String account) throws SQLException {
        unpackWhere(PaymentKind.RECEIVED, "account = ?", PackedPayment.fingerprint(account));
    }

    private void unpackWhere(PaymentKind kind, String condition, Object... parameters) throws SQLException {
        lock();
        unpack(sql.queryWithFreshPlan(
                "SELECT DISTINCT segment FROM " + kind.index() + " WHERE " + condition,
                row -> row.getInt(1),
                parameters));
    }

    /** The caller has the lock. */
    void unpack(List<Integer> segments) throws SQLException {
        for (int segment : segments) {
            List<PackedPayment> payments = read(segment, _ -> true);
            PaymentKind kind = payments.getFirst().kind();
            for (String table : kind.tables()) {
                int part = kind.tables().indexOf(table);
                insert(
                        table,
                        payments.stream()
                                .flatMap(payment -> payment.parts().get(part).stream())
                                .toList());
            }
            sql.batch(
                    "DELETE FROM " + kind.index() + " WHERE id = ? AND segment = ?",
                    payments,
                    payment -> Sql.values(PackedPayment.indexed(payment.id()), segment));
            sql.batch(
                    "DELETE FROM packed_span WHERE span = ? AND segment = ?",
                    spansOf(payments),
                    span -> Sql.values(span, segment));
            sql.update("DELETE FROM packed_segment WHERE id = ?", segment);
        }
    }

    private void insert(String table, List<PackedRow> rows) throws SQLException {
        List<String> columns = PackedRow.columnsOf(rows);
        sql.batch(Sql.insert(table, String.join(", ", columns)), rows, row -> row.valuesOf(columns));
    }

    private static List<Long> spansOf(List<PackedPayment> payments) {
        return payments.stream()
                .flatMap(payment -> payment.events().stream())
                .map(event -> event.number("seq") / SPAN)
                .distinct()
                .toList();
    }

    private static List<PackedPayment> decode(long id, PaymentKind kind, byte[] data, Predicate<String> wanted)
            throws SQLException {
        try {
            return SegmentFormat.decode(kind, data, wanted);
        } catch (IOException e) {
            throw new SQLException("segment " + id + " of packed payments is damaged", e);
        }
    }
}
