package dev.rensa.wallet.store.search;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One search for received payments. */
public final class ReceivedSearch {

    private static final String TABLE = "received_payment AS p";
    private static final String OPERATION = "(SELECT 1 FROM received_operation AS own"
            + " WHERE own.network = p.network AND own.payment_id = p.id AND own.%s = ? LIMIT 1) = 1";

    private static final Comparator<Place> ORDER = Comparator.comparingInt(Place::chain)
            .thenComparingLong(Place::height)
            .thenComparingInt(Place::position)
            .thenComparing(Place::id);

    private record Place(int chain, long height, int position, String id) {}

    /**
     * An index, and the conditions that select its rows.
     *
     * @param repeats whether a payment can have several rows. Only then DISTINCT is used, for which SQLite sorts all rows
     */
    private record Source(String from, Conditions where, boolean repeats) {}

    private final IndexReader reader;
    private final PaymentFilter filter;
    private final @Nullable PublicKey account;
    private final @Nullable ReceivedPayment before;

    public ReceivedSearch(
            IndexReader reader, PaymentFilter filter, @Nullable PublicKey account, @Nullable ReceivedPayment before) {
        this.reader = reader;
        this.filter = filter;
        this.account = account;
        this.before = before;
    }

    /** The ids of the page, in its order. */
    public List<String> ids(int limit) throws SQLException {
        boolean hasPeriod = filter.period().hasStart() || filter.period().hasEnd();
        boolean isSmall = (hasPeriod || !selective().isEmpty()) && hasFewPayments();
        if (!hasPeriod || isSmall || filter.memo() != null) {
            return page(isSmall, List.of(), List.of(), limit);
        }
        // Times of blocks can go back, so only all payments of a period tell its exact heights. They are read only if a
        // page needs them: the first page of a period that is long over, and the last page.
        List<Long> highest = before == null && hasManyLater() ? edge("MAX(chain), MAX(height)", "") : List.of();
        if (!filter.period().hasStart()) {
            return page(false, List.of(), highest, limit);
        }
        List<Long> earliest = edge("chain, height", " ORDER BY block_at LIMIT 1");
        if (earliest.isEmpty()) {
            return List.of();
        }
        List<String> ids = page(false, earliest, highest, limit);
        List<Long> lowest = ids.size() == limit ? earliest : edge("MIN(chain), MIN(height)", "");
        return lowest.equals(earliest) ? ids : page(false, lowest, highest, limit);
    }

    /** A bound is a chain and a height, or empty. */
    private List<String> page(boolean isSmall, List<Long> lowest, List<Long> highest, int limit) throws SQLException {
        List<Source> selective = isSmall ? List.of() : selective();
        NavigableSet<Place> places = new TreeSet<>(ORDER.reversed());
        for (Source source : selective.isEmpty() ? byOwner() : selective) {
            places.addAll(reader.query(
                    (source.repeats() ? "SELECT DISTINCT" : "SELECT") + " chain, height, p.position, id FROM "
                            + source.from(),
                    withFilters(withRange(source.where(), lowest, highest)),
                    " ORDER BY chain DESC, height DESC, p.position DESC, id DESC LIMIT " + limit,
                    row -> new Place(row.getInt(1), row.getLong(2), row.getInt(3), row.getString(4))));
        }
        return places.stream().limit(limit).map(Place::id).toList();
    }

    private boolean hasFewPayments() throws SQLException {
        return !filter.wallets().isEmpty()
                && reader.hasFew(
                        reader.through(TABLE, "received_by_wallet"),
                        new Conditions()
                                .and("network = ?", filter.network().toHex())
                                .among("wallet_id", filter.wallets()));
    }

    private boolean hasManyLater() throws SQLException {
        return filter.period().hasEnd()
                && !reader.hasFew(
                        reader.through(TABLE, "received_by_time"),
                        new Conditions().and("block_at >= ?", filter.period().untilMillis()));
    }

    /** A chain and a height from the period's part of the index of times; empty without a row. */
    private List<Long> edge(String columns, String end) throws SQLException {
        List<List<Long>> rows = reader.query(
                "SELECT " + columns + " FROM " + reader.through(TABLE, "received_by_time"),
                inPeriod(new Conditions()),
                end,
                row -> List.of(row.getLong(1), row.getLong(2)));
        return rows.isEmpty() ? List.of() : rows.getFirst();
    }

    private List<Source> byOwner() {
        if (account != null) {
            return List.of(payments("received_by_account", new Conditions()));
        }
        return filter.wallets().isEmpty()
                ? List.of(payments("received_in_order", new Conditions()))
                : filter.wallets().stream()
                        .map(wallet -> payments("received_by_wallet", new Conditions().and("wallet_id = ?", wallet)))
                        .toList();
    }

    /** The indexes of the most selective filter; none if no filter has one. */
    private List<Source> selective() throws SQLException {
        String memo = filter.memo();
        PublicKey sender = filter.counterparty();
        AssetId asset = filter.assets().asset();
        if (memo != null) {
            Source first = payments("received_by_memo", new Conditions().and("memo <> '' AND memo = ?", memo));
            Conditions later = new Conditions().and("op.memo <> '' AND op.position > 0 AND op.memo = ?", memo);
            return filter.assets().withAssets()
                    ? List.of(first, operations("received_operation_by_memo", later))
                    : List.of(first);
        }
        if (ReceivedState.MINED.code().equals(filter.state())) {
            return List.of(payments("received_unsettled", new Conditions().and("state = 'mined'")));
        }
        if (ReceivedState.ORPHANED.code().equals(filter.state())) {
            return List.of(payments("received_orphaned", new Conditions().and("state = 'orphaned'")));
        }
        if (sender != null) {
            return List.of(payments("received_by_sender", IndexReader.startsAs("sender", sender)));
        }
        // This index is not in the order of the list. A frequent asset is found soon without it.
        String byAsset = "received_operation_by_asset";
        return asset != null
                        && reader.hasFew(
                                reader.through("received_operation", byAsset), IndexReader.startsAs("asset", asset))
                ? List.of(operations(byAsset, IndexReader.startsAs("op.asset", asset)))
                : List.of();
    }

    private Source payments(String index, Conditions where) {
        return new Source(reader.through(TABLE, index), where, false);
    }

    /** SQLite keeps the order of a cross join. */
    private Source operations(String index, Conditions where) {
        return new Source(
                reader.through("received_operation AS op", index) + " CROSS JOIN " + TABLE,
                where.and("p.network = op.network AND p.id = op.payment_id"),
                true);
    }

    /** An index is read between one upper and one lower bound. */
    private Conditions withRange(Conditions where, List<Long> lowest, List<Long> highest) {
        if (before != null) {
            // PostgreSQL estimates from the first column only. With "<" it would expect no row, and sort them all.
            where.and(
                    "(chain, height, p.position, id) <= (?, ?, ?, ?) AND id <> ?",
                    before.chain(),
                    before.height(),
                    before.position(),
                    before.id().toHex(),
                    before.id().toHex());
        } else if (!highest.isEmpty()) {
            where.and("(chain, height) <= (?, ?)", highest);
        }
        return lowest.isEmpty() ? where : where.and("(chain, height) >= (?, ?)", lowest);
    }

    private Conditions withFilters(Conditions where) {
        PublicKey sender = filter.counterparty();
        String memo = filter.memo();
        AssetId asset = filter.assets().asset();
        inPeriod(where)
                .and("p.network = ?", filter.network().toHex())
                .among("wallet_id", filter.wallets())
                .ifGiven("recipient = ?", account == null ? null : account.toHex())
                .ifGiven("sender = ?", sender == null ? null : sender.toHex())
                .ifGiven("state = ?", filter.state())
                .ifGiven(OPERATION.formatted("asset"), asset == null ? null : asset.toHex());
        if (!filter.assets().withAssets()) {
            return where.and("operations IS NULL").ifGiven("p.memo = ?", memo);
        }
        return memo == null ? where : where.and("(p.memo = ? OR " + OPERATION.formatted("memo") + ")", memo, memo);
    }

    private Conditions inPeriod(Conditions where) {
        BookPeriod period = filter.period();
        return where.ifGiven("block_at >= ?", period.hasStart() ? period.fromMillis() : null)
                .ifGiven("block_at < ?", period.hasEnd() ? period.untilMillis() : null);
    }
}
