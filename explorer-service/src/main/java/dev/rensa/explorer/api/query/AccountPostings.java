package dev.rensa.explorer.api.query;

import dev.rensa.explorer.index.AccountEntry;
import dev.rensa.explorer.index.AssetLookups;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.books.BlockPostings;
import dev.rensa.service.books.BookKey;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects one account's part of what {@link BlockPostings} makes of the index's blocks, oldest first. */
final class AccountPostings {

    private final PublicKey key;
    private final ChainQueries queries;

    AccountPostings(PublicKey key, ChainQueries queries) {
        this.key = key;
        this.queries = queries;
    }

    List<DatedPosting> of(AccountEntry entry) {
        return switch (entry) {
            case AccountEntry.Reward reward -> {
                long place = Posting.firstPlace(reward.height());
                Posting posting = Posting.of(place, BookKey.ofCoins(key), EntryKind.REWARD, reward.amount(), 0);
                yield dated(Stream.of(posting), entry.timestampMillis(), Map.of());
            }
            case AccountEntry.Transfer transfer -> {
                Transaction transaction = transfer.mined().transaction();
                yield dated(
                        BlockPostings.of(transaction, entry.height()).stream(),
                        entry.timestampMillis(),
                        holdsOf(transaction));
            }
        };
    }

    /** A genesis can have millions of entries, so only the account's own become postings. */
    List<DatedPosting> of(Genesis genesis, long timeMillis) {
        Stream<StateEntry> coins = genesis.allocations().stream()
                .filter(it -> it.account().equals(key))
                .map(Allocation::toState);
        Stream<? extends StateEntry> others = genesis.assetEntries().stream()
                .filter(it -> (it instanceof Lot lot && lot.stateKey().holder().equals(key))
                        || (it instanceof OpenHold hold && hold.terms().payer().equals(key)));
        return dated(
                Stream.concat(coins, others).flatMap(it -> BlockPostings.allocation(0, it).stream()),
                timeMillis,
                Map.of());
    }

    /** What expires after one time and not after another. */
    List<DatedPosting> expiries(AssetLookups lots, AssetDefinition asset, long afterMillis, long untilMillis) {
        return lots.expiries(key, asset, afterMillis, untilMillis).stream()
                .map(lot -> new DatedPosting(
                        asset.endMillis(lot.stateKey().lastDay()) - 1,
                        Posting.of(0, BookKey.of(lot.stateKey()), EntryKind.EXPIRY, -lot.amount(), 0),
                        null,
                        false))
                .toList();
    }

    private List<DatedPosting> dated(Stream<Posting> postings, long timeMillis, Map<Hash, HoldTerms> holds) {
        return postings.filter(it -> it.book().account().equals(key) && (it.amount() != 0 || it.held() != 0))
                .flatMap(it -> it.countedAt(timeMillis, endMillis(it.book())).stream()
                        .map(counted -> new DatedPosting(
                                timeMillis, counted, termsOf(it.hold(), holds), it.height() > 0 && it.amount() == 0)))
                .toList();
    }

    private static @Nullable HoldTerms termsOf(@Nullable Hash hold, Map<Hash, HoldTerms> holds) {
        return hold == null ? null : holds.get(hold);
    }

    private long endMillis(BookKey book) {
        AssetId asset = book.asset();
        Optional<AssetDefinition> definition =
                asset == null || book.lastDay().isNever() ? Optional.empty() : queries.definition(asset);
        return definition.map(it -> it.endMillis(book.lastDay())).orElse(Long.MAX_VALUE);
    }

    private static Map<Hash, HoldTerms> holdsOf(Transaction transaction) {
        Map<Hash, HoldTerms> holds = new HashMap<>();
        if (transaction instanceof AssetTransaction assets) {
            assets.operations().forEach(operation -> {
                if (operation instanceof HoldOperation hold) {
                    holds.put(hold.terms().id(), hold.terms());
                }
            });
        }
        return holds;
    }
}
