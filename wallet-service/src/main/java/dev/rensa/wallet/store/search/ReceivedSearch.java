package dev.rensa.wallet.store.search;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.books.PaymentFilter;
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

    /** An index, and the conditions that select its rows. */
    private record Source(String from, Conditions where) {}

    /** The lowest and the highest chain and height of a period. */
    private record Span(List<Long> lowest, List<Long> highest) {}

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
        List<Source> selective = selective();
        boolean isSmall = (hasPeriod || !selective.isEmpty()) && hasFewPayments();
        Span span = hasPeriod && !isSmall && filter.memo() == null ? span() : null;
        NavigableSet<Place> places = new TreeSet<>(ORDER.reversed());
        for (Source source : isSmall || selective.isEmpty() ? byOwner() : selective) {
            places.addAll(reader.query(
                    "SELECT DISTINCT chain, height, p.position, id FROM " + source.from(),
                    withFilters(withRange(source.where(), span)),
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

    /** Times of blocks can go back, so the heights of a period are read from the index of all its payments. */
    private Span span() throws SQLException {
        return reader.query(
                        "SELECT MIN(chain), MIN(height), MAX(chain), MAX(height) FROM "
                                + reader.through(TABLE, "received_by_time"),
                        inPeriod(new Conditions()),
                        "",
                        row -> new Span(
                                List.of(row.getLong(1), row.getLong(2)), List.of(row.getLong(3), row.getLong(4))))
                .getFirst();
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
        return new Source(reader.through(TABLE, index), where);
    }

    /** SQLite keeps the order of a cross join. */
    private Source operations(String index, Conditions where) {
        return new Source(
                reader.through("received_operation AS op", index) + " CROSS JOIN " + TABLE,
                where.and("p.network = op.network AND p.id = op.payment_id"));
    }

    /** An index is read between one upper and one lower bound. */
    private Conditions withRange(Conditions where, @Nullable Span span) {
        if (before != null) {
            where.and(
                    "(chain, height, p.position, id) < (?, ?, ?, ?)",
                    before.chain(),
                    before.height(),
                    before.position(),
                    before.id().toHex());
        } else if (span != null) {
            where.and("(chain, height) <= (?, ?)", span.highest());
        }
        return span == null ? where : where.and("(chain, height) >= (?, ?)", span.lowest());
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
