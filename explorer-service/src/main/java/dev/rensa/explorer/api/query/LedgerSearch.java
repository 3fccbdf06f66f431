package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.OperationInfo;
import dev.rensa.explorer.api.view.SearchInfo.Match;
import dev.rensa.explorer.api.view.TransactionInfo;
import dev.rensa.explorer.index.AssetLookups;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexedAsset;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.protocol.transaction.Transaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Finds assets and memos. */
@ApplicationScoped
class LedgerSearch {

    /** A shorter part of a memo or a name matches too much. */
    private static final int MIN_PREFIX = 2;

    /** Names have no index, so a search reads those of at most this many assets. */
    private static final int MAX_NAMES = 1_000;

    /** Memos with marks are not indexed by time, so a search reads at most this many memos that begin with an order number. */
    private static final int MAX_MARKED = 1_000;

    /** A transaction with its place on the chain. */
    record Placed(long place, Match match) {}

    private final AssetLookups assets;
    private final ChainQueries queries;

    LedgerSearch(AssetLookups assets, ChainQueries queries) {
        this.assets = assets;
        this.queries = queries;
    }

    /** The asset with this symbol in any case, or else those whose symbols begin with it. */
    Stream<Match> bySymbol(SearchTerm term, int limit) {
        String symbol = term.head().toUpperCase(Locale.ROOT);
        if (!term.tail().isEmpty() || !AssetDefinition.isSymbol(symbol)) {
            return Stream.empty();
        }
        return assets.asset(symbol).map(List::of).orElseGet(() -> assets.bySymbolPrefix(symbol, limit)).stream()
                .map(LedgerSearch::match);
    }

    /** The term must begin with hexadecimal digits. */
    Stream<Match> byId(SearchTerm term, int limit) {
        return assets.byIdPrefix(term.head(), limit).stream()
                .map(LedgerSearch::match)
                .filter(match -> term.matches(match.id()));
    }

    Stream<Match> byName(SearchTerm term) {
        return term.head().length() < MIN_PREFIX
                ? Stream.empty()
                : assets.bySymbolPrefix("", MAX_NAMES).stream()
                        .filter(asset -> term.occursIn(asset.definition().name()))
                        .map(LedgerSearch::match);
    }

    /**
     * Newest first, before a place. An order number also finds its earning and its refunds, whose memos go on with marks.
     */
    List<Placed> byMemo(String memo, long before, int limit) {
        return Stream.concat(placed(queries.withMemo(memo, before, limit), memo), marked(memo, before, limit).stream())
                .distinct()
                .sorted(Comparator.comparingLong(Placed::place).reversed())
                .limit(limit)
                .toList();
    }

    /** Whether {@link #byMemo} has left memos unread that could be this order number with marks. */
    boolean hasUnreadMemos(String order, long before) {
        return queries.operationMemos(order + " ", before, MAX_MARKED + 1).size() > MAX_MARKED;
    }

    /** Whether {@link #byName} has left assets unread. */
    boolean hasUnreadNames(SearchTerm term) {
        return term.head().length() >= MIN_PREFIX && assets.areMoreThan(MAX_NAMES);
    }

    /** Reads transactions only until the page is full, and none whose memo merely begins with the order number. */
    private List<Placed> marked(String order, long before, int limit) {
        return queries.operationMemos(order + " ", before, MAX_MARKED).stream()
                .filter(found -> Stream.of(OperationKind.values())
                        .anyMatch(kind -> OperationLabel.of(kind.code(), found.memo())
                                .memo()
                                .equals(order)))
                .map(ChainQueries.PlacedMemo::place)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .gather(Gatherers.windowFixed(limit))
                .flatMap(places -> placed(queries.at(places), order))
                .limit(limit)
                .toList();
    }

    private static Stream<Placed> placed(List<IndexedTransaction> found, String memo) {
        return found.stream()
                .flatMap(each -> matches(List.of(each), memo::equals).map(match -> new Placed(each.place(), match)));
    }

    /** Searches transactions that the index does not have yet. */
    static Stream<Match> byMemo(String memo, List<TransactionInfo> pending) {
        return pending.stream().filter(it -> shows(it, memo)).map(it -> match(it.id(), memo));
    }

    Stream<Match> byMemoPrefix(String prefix, int limit) {
        return prefix.length() < MIN_PREFIX
                ? Stream.empty()
                : matches(queries.withMemoPrefix(prefix, limit), memo -> memo.startsWith(prefix));
    }

    private static boolean shows(TransactionInfo transaction, String memo) {
        List<OperationInfo> operations = transaction.operations();
        return operations == null
                ? transaction.memo().equals(memo)
                : operations.stream()
                        .anyMatch(it ->
                                OperationLabel.of(it.kind(), it.memo()).memo().equals(memo));
    }

    private static Stream<Match> matches(List<IndexedTransaction> found, Predicate<String> wanted) {
        return found.stream()
                .map(IndexedTransaction::transaction)
                .flatMap(it -> shownMemos(it, wanted)
                        .limit(1)
                        .map(memo -> match(it.id().toHex(), memo)));
    }

    /** A memo can match with or without its marks. */
    private static Stream<String> shownMemos(Transaction transaction, Predicate<String> wanted) {
        return switch (transaction) {
            case CoinTransaction coins -> Stream.of(coins.memo()).filter(wanted);
            case AssetTransaction it ->
                it.operations().stream()
                        .flatMap(operation -> Stream.of(
                                        OperationLabel.of(operation).memo())
                                .filter(shown -> wanted.test(shown) || wanted.test(operation.memo())));
        };
    }

    private static Match match(String transaction, String memo) {
        return new Match("transaction", transaction, memo.isEmpty() ? transaction : memo, "/tx/" + transaction);
    }

    private static Match match(IndexedAsset asset) {
        String symbol = asset.definition().symbol();
        return new Match("asset", asset.id().toHex(), symbol, "/asset/" + symbol);
    }
}
