package dev.rensa.wallet.store.search;

import static dev.rensa.wallet.store.packed.PackedPayment.fingerprint;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.store.packed.PackedPayment;
import dev.rensa.wallet.store.packed.PaymentKind;
import dev.rensa.wallet.store.packed.Segments;
import dev.rensa.wallet.store.packed.Segments.Entry;
import dev.rensa.wallet.transfer.TransferId;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One search among packed payments. It is given the last row of a full page of the other payments, so that it unpacks
 * nothing below that row.
 */
public final class PackedSearch {
    /** Columns with an index, the most selective one first. */
    private static final List<String> SELECTIVE = List.of("request_key", "memo", "counterparty", "account", "asset");

    private static final int ID_DIGITS = 32;

    private final IndexReader reader;
    private final Segments segments;
    private final PaymentFilter filter;
    private final PaymentKind kind;

    /** The values that are asked for, by their column. */
    private final Map<String, String> terms = new HashMap<>();

    public PackedSearch(IndexReader reader, Segments segments, PaymentFilter filter, PaymentKind kind) {
        this.reader = reader;
        this.segments = segments;
        this.filter = filter;
        this.kind = kind;
        PublicKey other = filter.counterparty();
        AssetId asset = filter.assets().asset();
        require("network", filter.network().toHex());
        require("memo", filter.memo());
        require("counterparty", other == null ? null : other.toHex());
        require("asset", asset == null ? null : asset.toHex());
    }

    /** The transfers with the highest ids below one. */
    public List<PackedPayment> transfers(
            @Nullable String idempotencyKey, String below, @Nullable String last, int limit) throws SQLException {
        if (!wantsFinal()) {
            return List.of();
        }
        require("request_key", idempotencyKey);
        String start = TransferId.lowestAt(filter.period().fromMillis()).value();
        String first = last == null ? start : Collections.max(List.of(start, last));
        String end = Collections.min(List.of(
                below, TransferId.lowestAt(filter.period().untilMillis()).value()));
        Supplier<Conditions> range = () -> new Conditions().and("id >= ? AND id < ?", bound(first), bound(end));
        return load(page(range, limit));
    }

    /** The latest received payments before one. */
    public List<PackedPayment> received(
            @Nullable PublicKey account, @Nullable ReceivedPayment before, @Nullable ReceivedPayment last, int limit)
            throws SQLException {
        if (!wantsFinal() || (before != null && before.chain() < 0)) {
            return List.of();
        }
        require("account", account == null ? null : account.toHex());
        long lowest = last == null || last.chain() < 0 ? Long.MIN_VALUE : place(last);
        long highest = before == null ? Long.MAX_VALUE : place(before);
        if (filter.memo() != null) {
            return load(page(() -> range(lowest, highest, before), limit));
        }
        // As in ReceivedSearch, all payments of a period are read only if a page needs their exact places.
        long top = before == null && hasManyLater() ? edge("MAX(place)", "", Long.MIN_VALUE) : highest;
        boolean hasStart = filter.period().hasStart();
        long earliest =
                hasStart ? Math.max(lowest, edge("place", " ORDER BY block_at LIMIT 1", Long.MAX_VALUE)) : lowest;
        List<Entry> entries = page(() -> range(earliest, top, before), limit);
        if (entries.size() == limit || earliest == lowest) {
            return load(entries);
        }
        long bottom = Math.max(lowest, edge("MIN(place)", "", Long.MAX_VALUE));
        return load(bottom == earliest ? entries : page(() -> range(bottom, top, before), limit));
    }

    /** Bytes that have the same ids below them as a text has. A client can give any text as its cursor. */
    private static byte[] bound(String text) {
        int digits = 0;
        while (digits < Math.min(text.length(), ID_DIGITS) && "0123456789abcdef".indexOf(text.charAt(digits)) >= 0) {
            digits++;
        }
        String prefix = text.substring(0, digits);
        char next = digits == text.length() ? '0' : text.charAt(digits);
        if (text.length() > digits && (digits == ID_DIGITS || next > 'f')) {
            return HexFormat.of().parseHex(prefix + "f".repeat(ID_DIGITS + 2 - digits));
        }
        return HexFormat.of().parseHex(prefix + (next > '9' ? "a" : "") + "0".repeat(ID_DIGITS), 0, ID_DIGITS);
    }

    private boolean wantsFinal() {
        return filter.state() == null || "final".equals(filter.state());
    }

    private void require(String column, @Nullable String value) {
        if (value != null) {
            terms.put(column, value);
        }
    }

    private static long place(ReceivedPayment payment) {
        return PackedPayment.place(payment.height(), payment.position());
    }

    private Conditions range(long lowest, long highest, @Nullable ReceivedPayment before) {
        Conditions where = inPeriod().and("place BETWEEN ? AND ?", lowest, highest);
        return before == null
                ? where
                : where.and(
                        "(place <> ? OR id < ?)",
                        place(before),
                        PackedPayment.indexed(before.id().toHex()));
    }

    private Conditions inPeriod() {
        return new Conditions()
                .ifGiven(
                        "block_at >= ?",
                        filter.period().hasStart() ? filter.period().fromMillis() : null)
                .ifGiven(
                        "block_at < ?",
                        filter.period().hasEnd() ? filter.period().untilMillis() : null);
    }

    private boolean hasManyLater() throws SQLException {
        return filter.period().hasEnd()
                && !reader.hasFew(
                        by("time"),
                        new Conditions().and("block_at >= ?", filter.period().untilMillis()));
    }

    /** A place from the period's part of the index of times. */
    private long edge(String column, String end, long withoutRow) throws SQLException {
        List<Long> places = reader.query(
                "SELECT " + column + " FROM " + by("time"),
                inPeriod(),
                end,
                row -> row.getObject(1) == null ? withoutRow : row.getLong(1));
        return places.isEmpty() ? withoutRow : places.getFirst();
    }

    private List<Entry> page(Supplier<Conditions> range, int limit) throws SQLException {
        List<Long> wallets = filter.wallets().stream()
                .map(PackedPayment::fingerprint)
                .distinct()
                .toList();
        String column =
                SELECTIVE.stream().filter(terms::containsKey).findFirst().orElse(null);
        if (wallets.isEmpty()) {
            String all = kind == PaymentKind.RECEIVED
                    ? by("place")
                    : reader.through(kind.index(), "sqlite_autoindex_packed_transfer_1");
            return query(column == null ? all : by(column), range.get(), limit);
        }
        String among = "wallet IN " + Sql.placeholders(wallets.size());
        if (column != null
                && (column.equals("request_key")
                        || !reader.hasFew(by("wallet"), new Conditions().and(among, wallets)))) {
            return query(by(column), range.get().and(among, wallets), limit);
        }
        List<Entry> entries = new ArrayList<>();
        for (long wallet : wallets) {
            entries.addAll(query(by("wallet"), range.get().and("wallet = ?", wallet), limit));
        }
        Comparator<Entry> order = Comparator.comparingLong(entry -> kind == PaymentKind.RECEIVED ? entry.place() : 0);
        return entries.stream()
                .sorted(order.thenComparing(Entry::id).reversed())
                .limit(limit)
                .toList();
    }

    private List<Entry> query(String from, Conditions where, int limit) throws SQLException {
        terms.forEach((column, value) -> where.and(column + " = ?", fingerprint(value)));
        if (!filter.assets().withAssets()) {
            where.and("asset IS NULL");
        }
        return reader.query(
                "SELECT " + Entry.COLUMNS + " FROM " + from,
                where,
                " ORDER BY " + (kind == PaymentKind.RECEIVED ? "place DESC, " : "") + "id DESC LIMIT " + limit,
                Entry.MAPPER);
    }

    private String by(String column) {
        return reader.through(kind.index(), kind.index() + "_by_" + column);
    }

    /** Leaves out payments that only have the same fingerprints. */
    private List<PackedPayment> load(List<Entry> entries) throws SQLException {
        return segments.load(kind, entries).stream()
                .filter(payment -> payment.terms().entrySet().containsAll(terms.entrySet()))
                .filter(payment -> filter.wallets().isEmpty()
                        || filter.wallets().contains(payment.row().text("wallet_id")))
                .toList();
    }
}
