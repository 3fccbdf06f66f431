package dev.rensa.wallet.store.search;

import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.NameWords;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletQuery;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * One search for the wallets whose names contain the words of a query, such as {@code yamada han}.
 *
 * <ol>
 *   <li>Read the candidates. If one word is rare, these are its wallets. Otherwise follow the longest word through
 *       {@code wallet_word} until the page is full. Wallets that are not indexed yet are always candidates.
 *   <li>Compare each candidate's present name with the query. Skip the matches of {@link WalletSearch}, which the
 *       earlier pages have.
 *   <li>Order the matches by their first term that begins with the longest word, and then by id.
 * </ol>
 */
public final class NameSearch {
    /** Further words are compared only in step 2. */
    private static final int MAX_INDEXED_WORDS = 4;

    private static final int BATCH = 100;

    /** A word with at most so many wallets is rare. The lower number comes first, because counting reads each entry. */
    private static final List<Integer> RARE = List.of(100, 2_000);

    private static final Comparator<Place> ORDER =
            Comparator.comparing(Place::hexTerm).thenComparing(Place::wallet);

    private record Place(String hexTerm, String wallet) {}

    private final Database database;
    private final WalletQuery query;
    private final String selectWallets;
    private final Sql.RowMapper<Wallet> mapper;
    private final String text;
    private final List<String> words;
    private final NavigableMap<Place, Wallet> found = new TreeMap<>(ORDER);
    private final Place start;

    public NameSearch(Database database, WalletQuery query, String selectWallets, Sql.RowMapper<Wallet> mapper) {
        this.database = database;
        this.query = query;
        this.selectWallets = selectWallets;
        this.mapper = mapper;
        this.text = Objects.requireNonNull(query.prefix());
        this.words = NameWords.ofQuery(text);
        this.start = Optional.ofNullable(query.after()).flatMap(this::placeOf).orElse(new Place("", ""));
    }

    /** The matches of the prefix come first, and then those of the words. */
    public List<Wallet> page() {
        WalletSearch byPrefix = new WalletSearch(database, query, selectWallets, mapper);
        List<Wallet> page = new ArrayList<>(start.wallet().isEmpty() ? byPrefix.page() : List.of());
        if (page.size() < query.limit() && !words.isEmpty()) {
            database.snapshot(sql -> {
                readCandidates(sql, byPrefix.common());
                return true;
            });
            found.values().stream().limit(query.limit() - page.size()).forEach(page::add);
        }
        return page;
    }

    private void readCandidates(Sql sql, Conditions filters) throws SQLException {
        if (!filters.where().isEmpty()) {
            sql.forEach(selectWallets + filters.where(), row -> offer(mapper.map(row)), filters.parameters());
            return;
        }
        IndexReader reader = new IndexReader(sql, database.dialect());
        sql.forEach(selectWallets + " WHERE " + NameIndex.UNINDEXED, row -> offer(mapper.map(row)));
        List<String> indexed = words.stream().limit(MAX_INDEXED_WORDS).toList();
        for (int few : indexed.size() > 1 ? RARE : List.<Integer>of()) {
            for (String word : indexed) {
                List<String> wallets = reader.query(
                        "SELECT wallet_id FROM wallet_word",
                        new Conditions().and("word >= ? AND word < ?", range(word)),
                        " ORDER BY word LIMIT " + (few + 1),
                        row -> row.getString(1));
                if (wallets.size() <= few) {
                    offer(sql, wallets);
                    return;
                }
            }
        }
        follow(sql, reader, indexed);
    }

    private void follow(Sql sql, IndexReader reader, List<String> indexed) throws SQLException {
        List<byte[]> range = range(indexed.getFirst());
        Place last = start.wallet().isEmpty() ? new Place(HexFormat.of().formatHex(range.getFirst()), "") : start;
        while (found.size() < query.limit() || ORDER.compare(last, found.lastKey()) < 0) {
            Conditions where = new Conditions()
                    .and(
                            "(word, wallet_id) > (?, ?) AND word < ?",
                            HexFormat.of().parseHex(last.hexTerm()),
                            last.wallet(),
                            range.getLast());
            for (String other : indexed.subList(1, indexed.size())) {
                where.and(
                        "(SELECT 1 FROM wallet_word AS other WHERE other.wallet_id = own.wallet_id AND other.word >= ? AND other.word < ? LIMIT 1) = 1",
                        range(other));
            }
            List<Place> places = reader.query(
                    "SELECT word, wallet_id FROM wallet_word AS own",
                    where,
                    " ORDER BY word, wallet_id LIMIT " + BATCH,
                    row -> new Place(HexFormat.of().formatHex(row.getBytes(1)), row.getString(2)));
            offer(sql, places.stream().map(Place::wallet).toList());
            if (places.size() < BATCH) {
                return;
            }
            last = places.getLast();
        }
    }

    /** UTF-8 has no byte 255. */
    private static List<byte[]> range(String word) {
        byte[] lowest = NameIndex.stored(word);
        byte[] above = Arrays.copyOf(lowest, lowest.length + 1);
        above[lowest.length] = (byte) 0xff;
        return List.of(lowest, above);
    }

    private void offer(Sql sql, List<String> wallets) throws SQLException {
        for (List<String> ids : Sql.chunks(wallets)) {
            sql.queryWithFreshPlan(selectWallets + " WHERE id IN " + Sql.placeholders(ids.size()), mapper, ids)
                    .forEach(this::offer);
        }
    }

    private void offer(Wallet wallet) {
        placeOf(wallet).filter(place -> ORDER.compare(place, start) > 0).ifPresent(place -> found.put(place, wallet));
        if (found.size() > query.limit()) {
            found.pollLastEntry();
        }
    }

    /** Empty unless the wallet matches by its words alone. */
    private Optional<Place> placeOf(Wallet wallet) {
        Set<String> terms = NameWords.of(wallet.label(), wallet.reference());
        if (words.isEmpty()
                || WalletSearch.begins(wallet, text)
                || !words.stream().allMatch(word -> terms.stream().anyMatch(term -> term.startsWith(word)))) {
            return Optional.empty();
        }
        return terms.stream()
                .filter(term -> term.startsWith(words.getFirst()))
                .map(term -> new Place(
                        HexFormat.of().formatHex(NameIndex.stored(term)),
                        wallet.id().value()))
                .min(ORDER);
    }
}
