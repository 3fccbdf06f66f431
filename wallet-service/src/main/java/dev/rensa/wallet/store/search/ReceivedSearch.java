package dev.rensa.wallet.store.search;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import dev.rensa.wallet.store.record.ReceivedRows;
import dev.rensa.wallet.store.record.SearchTerm;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One search for received payments. */
public final class ReceivedSearch {

    /** The order of the ledger. */
    public static final Comparator<ReceivedPayment> ORDER = Comparator.comparingInt(ReceivedPayment::chain)
            .thenComparingLong(ReceivedPayment::height)
            .thenComparingInt(ReceivedPayment::position)
            .thenComparing(payment -> payment.id().toHex());

    private static final String TABLE = "received";
    private static final Comparator<Place> PLACES = Comparator.comparingInt(Place::chain)
            .thenComparingLong(Place::height)
            .thenComparingInt(Place::position)
            .thenComparing(Place::id);

    private record Place(int chain, long height, int position, String id) {}

    /** An index, and the conditions that select its rows. */
    private record Source(String from, Conditions where) {}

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

    /** The latest payments first. A list with assets shows a price as its operation, and a list of coins as coins. */
    public List<ReceivedPayment> page(int limit) throws SQLException {
        NavigableSet<ReceivedPayment> page = new TreeSet<>(ORDER.reversed());
        page.addAll(read(ids(limit)));
        Optional<MarkedMemos> marked = MarkedMemos.of(filter);
        if (marked.isPresent()) {
            page.addAll(showing(marked.get(), limit));
        }
        return page.stream()
                .limit(limit)
                .map(payment -> filter.assets().withAssets() ? payment : payment.asCoins())
                .toList();
    }

    /** The latest payments whose memos match without their marks. There can be more than the limit. */
    private List<ReceivedPayment> showing(MarkedMemos memos, int limit) throws SQLException {
        NavigableSet<Place> places = new TreeSet<>(PLACES.reversed());
        for (Source source :
                List.of(payments(memos.index(TABLE), memos.ofColumn(reader.dialect())), terms(memos.ofTerms()))) {
            places.addAll(places(
                    source, withFilters(withRange(source.where(), List.of(), List.of()), filter.withoutMemo()), ""));
        }
        List<ReceivedPayment> found = new ArrayList<>();
        for (List<String> ids : Sql.chunks(places.stream().map(Place::id).toList())) {
            if (found.size() < limit) {
                read(ids).stream().filter(memos::isShownBy).forEach(found::add);
            }
        }
        return found;
    }

    private List<ReceivedPayment> read(List<String> hexIds) throws SQLException {
        List<byte[]> ids = hexIds.stream().map(HexFormat.of()::parseHex).toList();
        return reader.rows(
                ReceivedRows.SELECT + ReceivedRows.BY_ID, List.of(filter.network()), ids, ReceivedRows::read);
    }

    private List<String> ids(int limit) throws SQLException {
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
        NavigableSet<Place> places = new TreeSet<>(PLACES.reversed());
        for (Source source : selective.isEmpty() ? byOwner() : selective) {
            places.addAll(places(
                    source,
                    withFilters(withRange(source.where(), lowest, highest), filter),
                    " ORDER BY chain DESC, height DESC, position DESC, id DESC LIMIT " + limit));
        }
        return places.stream().limit(limit).map(Place::id).toList();
    }

    private List<Place> places(Source source, Conditions where, String end) throws SQLException {
        return reader.query(
                "SELECT chain, height, position, id FROM " + source.from(),
                where,
                end,
                row -> new Place(
                        row.getInt(1),
                        row.getLong(2),
                        row.getInt(3),
                        HexFormat.of().formatHex(row.getBytes(4))));
    }

    private boolean hasFewPayments() throws SQLException {
        return !filter.wallets().isEmpty()
                && reader.hasFew(
                        reader.through(TABLE, "received_by_account"),
                        new Conditions().among("wallet_id", filter.wallets()));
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

    /** Most wallets have one account, so only the payments to further accounts are also in the index of wallets. */
    private List<Source> byOwner() throws SQLException {
        if (account != null) {
            return reader.query(
                    "SELECT wallet_id, account_index FROM account",
                    new Conditions().and("public_key = ?", account.toHex()),
                    "",
                    row -> ofAccount(row.getString(1), row.getInt(2)));
        }
        List<Source> sources = new ArrayList<>();
        for (String wallet : filter.wallets()) {
            sources.add(ofAccount(wallet, 0));
            sources.add(payments(
                    "received_by_wallet", new Conditions().and("wallet_id = ? AND account_index > 0", wallet)));
        }
        return sources.isEmpty() ? List.of(payments("received_in_order", new Conditions())) : sources;
    }

    private Source ofAccount(String wallet, int index) {
        return payments(
                "received_by_account", new Conditions().and("wallet_id = ? AND account_index = ?", wallet, index));
    }

    /** The indexes of the most selective filter; none if no filter has one. */
    private List<Source> selective() throws SQLException {
        String memo = filter.memo();
        PublicKey sender = filter.counterparty();
        AssetId asset = filter.assets().asset();
        if (memo != null) {
            return byTerm(SearchTerm.MEMO, memo);
        }
        if (ReceivedState.MINED.code().equals(filter.state())) {
            return List.of(payments("received_unsettled", new Conditions().and("state = 'mined'")));
        }
        if (ReceivedState.ORPHANED.code().equals(filter.state())) {
            return List.of(payments("received_orphaned", new Conditions().and("state = 'orphaned'")));
        }
        if (sender != null) {
            return List.of(payments("received_by_counterparty", IndexReader.indexed(SearchTerm.COUNTERPARTY, sender)));
        }
        return asset != null && isWorthItsIndex(asset) ? byTerm(SearchTerm.ASSET, asset) : List.of();
    }

    /** A frequent asset is found sooner among an owner's payments. Further terms are not in the order of the list. */
    private boolean isWorthItsIndex(AssetId asset) throws SQLException {
        boolean hasOwner = account != null || !filter.wallets().isEmpty();
        return reader.hasFew("received_term", new Conditions().and("term = ?", SearchTerm.ASSET.of(asset)))
                && (!hasOwner
                        || reader.hasFew(
                                reader.through(TABLE, "received_by_asset"),
                                IndexReader.indexed(SearchTerm.ASSET, asset)));
    }

    private Source payments(String index, Conditions where) {
        return new Source(reader.through(TABLE, index), where);
    }

    /** SQLite keeps the order of a cross join. */
    private Source terms(Conditions where) {
        return new Source("received_term CROSS JOIN " + reader.through(TABLE, "sqlite_autoindex_received_1"), where);
    }

    private List<Source> byTerm(SearchTerm term, Object value) {
        Source rows = payments("received_by_" + term.column(), IndexReader.indexed(term, value));
        Source further = terms(new Conditions().and("term = ? AND id = payment", term.of(value)));
        return List.of(rows, further);
    }

    /** An index is read between one upper and one lower bound. */
    private Conditions withRange(Conditions where, List<Long> lowest, List<Long> highest) {
        if (before != null) {
            // PostgreSQL estimates from the first column only. With "<" it would expect no row, and sort them all.
            where.and(
                    "(chain, height, position, id) <= (?, ?, ?, ?) AND id <> ?",
                    before.chain(),
                    before.height(),
                    before.position(),
                    before.id(),
                    before.id());
        } else if (!highest.isEmpty()) {
            where.and("(chain, height) <= (?, ?)", highest);
        }
        return lowest.isEmpty() ? where : where.and("(chain, height) >= (?, ?)", lowest);
    }

    private Conditions withFilters(Conditions where, PaymentFilter wanted) {
        if (!wanted.assets().withAssets()) {
            where.and("(received.asset IS NULL OR hold_origin IS NOT NULL)");
        }
        return IndexReader.matching(inPeriod(where), TABLE, wanted)
                .ifGiven("recipient = ?", account)
                .ifGiven("state = ?", filter.state());
    }

    private Conditions inPeriod(Conditions where) {
        BookPeriod period = filter.period();
        return where.ifGiven("block_at >= ?", period.hasStart() ? period.fromMillis() : null)
                .ifGiven("block_at < ?", period.hasEnd() ? period.untilMillis() : null);
    }
}
