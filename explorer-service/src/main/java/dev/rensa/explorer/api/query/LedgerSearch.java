package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.SearchInfo.Match;
import dev.rensa.explorer.index.AssetLookups;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.IndexedAsset;
import dev.rensa.explorer.index.IndexedTransaction;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds assets and memos. */
@ApplicationScoped
class LedgerSearch {

    /** A shorter beginning of a memo matches too much. */
    private static final int MIN_MEMO_PREFIX = 2;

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

    Stream<Match> byMemo(String memo, int limit) {
        return matches(queries.withMemo(memo, limit), memo::equals);
    }

    Stream<Match> byMemoPrefix(String prefix, int limit) {
        return prefix.length() < MIN_MEMO_PREFIX
                ? Stream.empty()
                : matches(queries.withMemoPrefix(prefix, limit), memo -> memo.startsWith(prefix));
    }

    private static Stream<Match> matches(List<IndexedTransaction> found, Predicate<String> wanted) {
        return found.stream()
                .map(IndexedTransaction::transaction)
                .flatMap(transaction -> memos(transaction)
                        .filter(wanted)
                        .limit(1)
                        .map(memo -> new Match(
                                "transaction",
                                transaction.id().toHex(),
                                memo,
                                "/tx/" + transaction.id().toHex())));
    }

    private static Stream<String> memos(Transaction transaction) {
        return switch (transaction) {
            case CoinTransaction coins -> Stream.of(coins.memo());
            case AssetTransaction it -> it.operations().stream().map(AssetOperation::memo);
        };
    }

    private static Match match(IndexedAsset asset) {
        String symbol = asset.definition().symbol();
        return new Match("asset", asset.id().toHex(), symbol, "/asset/" + symbol);
    }
}
