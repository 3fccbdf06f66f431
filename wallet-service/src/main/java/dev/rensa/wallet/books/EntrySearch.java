package dev.rensa.wallet.books;

import dev.rensa.protocol.crypto.Bytes32;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.AssetChoice;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries of a filter, the newest first. For example, for {@code memo=rent&kind=payment}:
 *
 * <ol>
 *   <li>The most selective index gives the places of the next candidates. Here only the memo has one. Without an index,
 *       the database skips the entries of other kinds and assets.
 *   <li>Their rows are read, and merged with the expiries of the same time if the filter can accept those.
 *   <li>The filter tests each entry, whichever index has found it.
 *   <li>That repeats until the page is full, or {@link #MAX_TESTED} candidates were tested.
 * </ol>
 */
public final class EntrySearch {

    /** Bounds the time of a request whose filter has no index. Its page can then be short, and still have a next one. */
    static final int MAX_TESTED = 20_000;

    /** The condition of the index of marked memos. */
    private static final String IS_MARKED =
            "kind >= 7 AND kind <= 11" + " AND (substr(memo, length(memo) - 32, 1) = ' ' OR memo LIKE '% part % of %')";

    private static final int PREFIX_BYTES = 4;

    /** The database may skip so many entries for each candidate. That takes about as long as testing two. */
    private static final int SKIPPED_PER_CANDIDATE = 50;

    private record Book(int id, boolean hasExpiry) {}

    private final BookReader reader;
    private final Sql sql;
    private final Dialect dialect;
    private final EntryFilter filter;
    private final long fromPlace;

    /** The books of the filter's wallets; null for all wallets. */
    private final @Nullable List<Book> books;

    /** What a search has found, and the last candidate that it has tested if more may follow. */
    public record Found(List<Entry> entries, @Nullable EntryPosition next) {}

    public EntrySearch(Sql sql, Dialect dialect, EntryFilter filter) throws SQLException {
        this.reader = new BookReader(sql);
        this.sql = sql;
        this.dialect = dialect;
        EntryFilter.Transactions some = filter.transactions();
        this.filter = some != null && some.withHolds() ? filter.of(HoldSteps.withOtherSteps(sql, some.ids())) : filter;
        this.fromPlace = placeAt(filter.period().fromMillis());
        this.books = filter.wallets().isEmpty() ? null : readBooks();
    }

    /** The first page, or the one after a position. Entries up to a height are final. */
    public Found page(@Nullable EntryPosition after, int limit, long finalHeight) throws SQLException {
        EntryPosition before = new EntryPosition(filter.period().untilMillis() - 1, Long.MAX_VALUE);
        before = after != null && after.compareTo(before) < 0 ? after : before;
        List<Entry> entries = new ArrayList<>();
        int count = Math.min(limit + 1, Sql.MAX_LIST);
        for (int tested = 0; tested < MAX_TESTED; tested += count, count = Math.min(4 * count, Sql.MAX_LIST)) {
            List<StoredEntry> candidates = candidates(before, count);
            EntryOwners owners = new EntryOwners(sql, candidates);
            for (StoredEntry candidate : candidates) {
                boolean isFinal =
                        candidate.event() != null || candidate.posting().height() <= finalHeight;
                Optional<Entry> entry = owners.of(candidate, isFinal).filter(filter::accepts);
                if (entry.isPresent() && entries.size() == limit) {
                    return new Found(entries, before);
                }
                entry.ifPresent(entries::add);
                before = candidate.position();
            }
            if (candidates.size() < count) {
                return new Found(entries, null);
            }
        }
        return new Found(entries, before);
    }

    private List<StoredEntry> candidates(EntryPosition before, int count) throws SQLException {
        long untilPlace = before.isExpiry() ? placeAt(before.atMillis() + 1) : before.place();
        List<Long> places = places(untilPlace, count).stream()
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(count)
                .toList();
        List<StoredEntry> found = new ArrayList<>(filter.acceptsExpiries() ? expiries(before, count) : List.of());
        if (!places.isEmpty()) {
            found.addAll(sql.queryWithFreshPlan(
                    StoredEntry.OF_BLOCKS + "e.place IN " + Sql.placeholders(places.size()),
                    StoredEntry::read,
                    places));
        }
        return found.stream()
                .sorted(Comparator.comparing(StoredEntry::position).reversed())
                .limit(count)
                .toList();
    }

    /** At least the highest places of so many candidates. */
    private List<Long> places(long untilPlace, int count) throws SQLException {
        if (filter.transactions() != null) {
            return ofTransactions(filter.transactions().ids(), untilPlace);
        }
        List<List<Long>> byIndex = new ArrayList<>();
        if (filter.memo() != null) {
            byIndex.add(ofMemo(filter.memo(), untilPlace, count));
        }
        if (filter.counterparty() != null) {
            byIndex.add(ofCounterparty(filter.counterparty(), untilPlace, count));
        }
        if (books != null) {
            byIndex.add(ofBooks(books, untilPlace, count));
        }
        if (byIndex.isEmpty()) {
            return inOrder(null, fromPlace, untilPlace, count);
        }
        // Each list has all matches of the range that it covers, so the one that reaches furthest back is the best.
        return Collections.min(
                byIndex, Comparator.comparingLong(places -> places.size() < count ? -1 : Collections.min(places)));
    }

    /**
     * The highest places of one book, or of all. The database skips other kinds and assets, but only in the first part of
     * the range, which bounds its time. After that part, every entry is a candidate.
     */
    private List<Long> inOrder(@Nullable Integer book, long lowest, long untilPlace, int count) throws SQLException {
        String select = "SELECT place FROM book_entry AS e WHERE "
                + (book == null ? "place >= ? AND place < ?" : "(book, place) >= (?, ?) AND (book, place) < (?, ?)");
        String order = " ORDER BY " + (book == null ? "" : "book DESC, ") + "place DESC LIMIT " + count;
        LongFunction<List<?>> downTo =
                low -> book == null ? List.of(low, untilPlace) : List.of(book, low, book, untilPlace);
        EntryKind kind = filter.kind();
        AssetChoice assets = book == null ? filter.assets() : AssetChoice.EVERYTHING;
        String wanted = "";
        if (kind != null) {
            // Points that return to an expired lot are stored as a release.
            EntryKind stored = kind == EntryKind.EXPIRY ? EntryKind.RELEASE : kind;
            wanted += " AND kind + 0 IN (" + kind.number() + ", " + stored.number() + ")";
        }
        boolean hasOneAsset = assets.asset() != null || !assets.withAssets();
        if (hasOneAsset) {
            wanted += " AND (SELECT asset FROM book WHERE id = e.book) = ?";
        }
        if (wanted.isEmpty()) {
            return numbers(select + order, downTo.apply(lowest));
        }
        List<Long> beyond = numbers(select + order + " OFFSET " + SKIPPED_PER_CANDIDATE * count, downTo.apply(lowest));
        List<Long> matches = numbers(
                select + wanted + order,
                downTo.apply(beyond.isEmpty() ? lowest : beyond.getFirst() + 1),
                hasOneAsset ? List.of(BookRows.bytes(assets.asset())) : List.of());
        return Stream.concat(matches.stream(), beyond.stream()).limit(count).toList();
    }

    private List<Long> ofCounterparty(PublicKey other, long untilPlace, int count) throws SQLException {
        return numbers(
                "SELECT place FROM book_entry WHERE counterparty IS NOT NULL AND substr(counterparty, 1, 4) = ?"
                        + " AND place >= ? AND place < ? ORDER BY place DESC LIMIT ?",
                prefix(other),
                fromPlace,
                untilPlace,
                count);
    }

    private List<Long> ofTransactions(Set<TransactionId> transactions, long untilPlace) throws SQLException {
        List<Long> places = new ArrayList<>();
        List<byte[]> prefixes = transactions.stream().map(EntrySearch::prefix).toList();
        for (List<byte[]> some : Sql.chunks(prefixes)) {
            places.addAll(numbers(
                    "SELECT place FROM book_entry WHERE transaction_id IS NOT NULL AND substr(transaction_id, 1, 4) IN "
                            + Sql.placeholders(some.size()),
                    some));
        }
        places.removeIf(place -> place < fromPlace || place >= untilPlace);
        return places;
    }

    /** A marked memo begins with the order number that people see, and a space. */
    private List<Long> ofMemo(String memo, long untilPlace, int count) throws SQLException {
        String bytewise = dialect.bytewise("memo");
        List<Long> places = new ArrayList<>(numbers(
                "SELECT place FROM book_entry WHERE memo <> '' AND (memo, place) >= (?, ?) AND (memo, place) < (?, ?)"
                        + " ORDER BY memo DESC, place DESC LIMIT ?",
                memo,
                fromPlace,
                memo,
                untilPlace,
                count));
        places.addAll(numbers(
                "SELECT place FROM book_entry WHERE " + IS_MARKED + " AND " + bytewise + " >= ? AND " + bytewise
                        + " < ?" + " AND place + 0 >= ? AND place + 0 < ? ORDER BY place + 0 DESC LIMIT ?",
                memo + " ",
                memo + "!",
                fromPlace,
                untilPlace,
                count));
        return places;
    }

    /** Reads the books with the newest entries first, until the next book's newest entry is too old to count. */
    private List<Long> ofBooks(List<Book> all, long untilPlace, int count) throws SQLException {
        NavigableMap<Long, Integer> byLastPlace = new TreeMap<>();
        for (List<Integer> ids : Sql.chunks(all.stream().map(Book::id).toList())) {
            sql.queryWithFreshPlan(
                            "SELECT id, COALESCE((SELECT place FROM book_entry AS e WHERE e.book >= b.id"
                                    + " AND (e.book, e.place) < (b.id + 0, ?) ORDER BY e.book DESC, e.place DESC LIMIT 1), -1)"
                                    + " FROM book AS b WHERE id IN " + Sql.placeholders(ids.size()),
                            row -> Map.entry(row.getLong(2), row.getInt(1)),
                            untilPlace,
                            ids)
                    .forEach(book -> byLastPlace.put(book.getKey(), book.getValue()));
        }
        NavigableSet<Long> places = new TreeSet<>();
        for (Map.Entry<Long, Integer> book : byLastPlace.descendingMap().entrySet()) {
            long lowest = places.size() < count ? fromPlace : places.first();
            if (book.getKey() < lowest) {
                break;
            }
            places.addAll(inOrder(book.getValue(), lowest, untilPlace, count));
            while (places.size() > count) {
                places.removeFirst();
            }
        }
        return List.copyOf(places);
    }

    private List<StoredEntry> expiries(EntryPosition before, int count) throws SQLException {
        long endsAt = before.atMillis() + 1;
        long belowId = before.isExpiry() ? before.place() - Entry.EXPIRY_PLACES : 0;
        long after = filter.period().fromMillis();
        if (books == null) {
            return sql.queryWithFreshPlan(
                    StoredEntry.OF_EXPIRIES
                            + "b.ends_at > ? AND (b.ends_at, b.id) < (?, ?) ORDER BY b.ends_at DESC, b.id DESC LIMIT ?",
                    StoredEntry::read,
                    after,
                    endsAt,
                    belowId,
                    count);
        }
        List<StoredEntry> found = new ArrayList<>();
        for (List<Integer> ids :
                Sql.chunks(books.stream().filter(Book::hasExpiry).map(Book::id).toList())) {
            found.addAll(sql.queryWithFreshPlan(
                    StoredEntry.OF_EXPIRIES + "b.id IN " + Sql.placeholders(ids.size())
                            + " AND b.ends_at + 0 > ? AND (b.ends_at + 0, b.id) < (?, ?) ORDER BY b.ends_at + 0 DESC, b.id DESC LIMIT ?",
                    StoredEntry::read,
                    ids,
                    after,
                    endsAt,
                    belowId,
                    count));
        }
        return found;
    }

    private List<Book> readBooks() throws SQLException {
        List<byte[]> accounts = new ArrayList<>();
        for (List<String> wallets :
                Sql.chunks(filter.wallets().stream().map(WalletId::value).toList())) {
            accounts.addAll(sql.queryWithFreshPlan(
                    "SELECT public_key FROM account WHERE wallet_id IN " + Sql.placeholders(wallets.size())
                            + " AND account_index BETWEEN ? AND ?",
                    row -> PublicKey.fromHex(row.getString(1)).toBytes(),
                    wallets,
                    Objects.requireNonNullElse(filter.account(), 0),
                    Objects.requireNonNullElse(filter.account(), Wallet.MAX_ACCOUNTS)));
        }
        List<Book> found = new ArrayList<>();
        for (List<byte[]> keys : Sql.chunks(accounts)) {
            sql.queryWithFreshPlan(
                            "SELECT id, asset, event FROM book WHERE account IN " + Sql.placeholders(keys.size()),
                            row -> filter.accepts(BookRows.asset(row.getBytes(2)))
                                    ? Optional.of(new Book(row.getInt(1), row.getObject(3) != null))
                                    : Optional.<Book>empty(),
                            keys)
                    .forEach(book -> book.ifPresent(found::add));
        }
        return found;
    }

    /** The bytes of a key or an id that the indexes have. */
    static byte[] prefix(Bytes32 value) {
        return Arrays.copyOf(value.toBytes(), PREFIX_BYTES);
    }

    private long placeAt(long timeMillis) {
        return reader.firstBlockFrom(timeMillis)
                .map(block -> Posting.firstPlace(block.height()))
                .orElse(Long.MAX_VALUE);
    }

    private List<Long> numbers(String query, Object... parameters) throws SQLException {
        return sql.queryWithFreshPlan(query, row -> row.getLong(1), parameters);
    }
}
