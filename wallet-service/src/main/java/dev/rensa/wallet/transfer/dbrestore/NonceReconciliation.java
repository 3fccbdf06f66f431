package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.BackgroundQueue;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.writer.AccountQueue;
import dev.rensa.wallet.transfer.writer.NonceMismatch;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Resolves the {@link NonceMismatch} of one account, over several rounds. Owned by the writer thread. */
final class NonceReconciliation implements NonceMismatch {

    /** Rounds for which an earlier view is kept, so that a chain that grows fast cannot outrun the check. */
    private static final int VIEW_ROUNDS = 10;

    /** Rounds after which waiting transfers show the reason. Reading the latest block usually takes fewer. */
    private static final int SILENT_ROUNDS = 3;

    private static final String DISAGREEMENT =
            "the nodes and the wallet's database disagree about the transactions of this account. "
                    + "The transfer waits until blocks have settled that, so that nothing is paid twice";

    private static final String SEARCHING = "the wallet is searching older blocks for the transactions of this account";

    private static final String UNEXPLAINED =
            "this account has transactions that the wallet has not found, and one may have paid this request."
                    + " Add a node with all blocks, or release the account with POST /restore/release";

    /** A release does not stop a search that may still succeed. */
    private enum Search {
        NONE,
        RUNNING,
        FAILED
    }

    private final ChainStore chainStore;
    private final ForgottenStore store;
    private final ForgottenIndex index;

    private @Nullable AccountView earlier;
    private int rounds;
    private Search search = Search.NONE;

    /** A search in older blocks has found the transactions of lower nonces. */
    private long foundBelow;

    /** The pending read of the nonces of the account's forgotten transactions. Each read serves one check. */
    private @Nullable CompletableFuture<Set<Long>> reading;

    /** The nonce to search, from the last check that did not wait for {@link #reading}. */
    private OptionalLong searched = OptionalLong.empty();

    NonceReconciliation(ChainStore chainStore, ForgottenStore store, ForgottenIndex index) {
        this.chainStore = chainStore;
        this.store = store;
        this.index = index;
    }

    @Override
    public OptionalLong check(
            WriterState state, PublicKey sender, AccountView view, BooleanSupplier mayPayWithoutHistory) {
        AccountQueue queue = state.open().queue(sender);
        BlockHash network = state.journal().network();
        AccountView covered = chainStore.covers(network, view)
                ? view
                : earlier != null && chainStore.covers(network, earlier) ? earlier : null;
        OptionalLong missing = OptionalLong.empty();
        Optional<LongStream> unexplained = Optional.ofNullable(covered).flatMap(it -> unexplained(state, sender, it));
        if (covered != null && unexplained.isEmpty()) {
            missing = searched;
        } else if (covered != null) {
            missing = unexplained
                    .get()
                    .limit(1)
                    .filter(_ -> search == Search.RUNNING || !mayPayWithoutHistory.getAsBoolean())
                    .findFirst();
            searched = missing;
            if (missing.isEmpty() && queue.resolve(covered, view)) {
                index.refresh(network);
                return missing;
            }
            if (missing.isEmpty()) {
                search = Search.NONE;
            } else if (search == Search.NONE) {
                search = Search.RUNNING;
            }
        }
        if (covered != null || rounds % VIEW_ROUNDS == 0) {
            earlier = view;
        }
        if (++rounds >= SILENT_ROUNDS) {
            explain(state, sender);
        }
        return missing;
    }

    @Override
    public void found(long nonce) {
        foundBelow = nonce + 1;
        searched = OptionalLong.empty();
        reading = null;
    }

    @Override
    public void notFound(WriterState state, PublicKey sender) {
        search = Search.FAILED;
        explain(state, sender);
        state.journal().commit();
    }

    @Override
    public boolean isUnexplained() {
        return search == Search.FAILED;
    }

    /**
     * The used nonces without a known transaction; absent while the forgotten transactions are being read. Nonces below
     * the account's last final transfer need no check, because they were explained before that transfer was signed.
     */
    private Optional<LongStream> unexplained(WriterState state, PublicKey sender, AccountView view) {
        BlockHash network = state.journal().network();
        AccountQueue queue = state.open().queue(sender);
        long from = Math.max(chainStore.nonceAfterFinal(network, sender), Math.max(foundBelow, queue.explainedBelow()));
        LongPredicate hasNoTransfer = nonce -> queue.holderOf(nonce).isEmpty();
        if (LongStream.range(from, view.nextNonce()).noneMatch(hasNoTransfer)) {
            return Optional.of(LongStream.empty());
        }
        Set<Long> cancelled = store.endedFrom(network, sender, from).stream()
                .flatMap(ended -> ended.transactions().stream().filter(each -> !ended.isPaidBy(each)))
                .map(Transaction::nonce)
                .collect(Collectors.toSet());
        LongPredicate isForeign = hasNoTransfer.and(nonce -> !cancelled.contains(nonce));
        if (LongStream.range(from, view.nextNonce()).noneMatch(isForeign)) {
            return Optional.of(LongStream.empty());
        }
        CompletableFuture<Set<Long>> read = reading == null ? index.noncesOf(network, sender) : reading;
        if (!read.isDone()) {
            reading = read;
            return Optional.empty();
        }
        reading = null;
        Set<Long> stored = BackgroundQueue.resultOf(read);
        return Optional.of(
                LongStream.range(from, view.nextNonce()).filter(isForeign.and(nonce -> !stored.contains(nonce))));
    }

    private void explain(WriterState state, PublicKey sender) {
        for (Transfer waiting : state.open().queue(sender).waiting()) {
            if (isUnexplained() && !waiting.isHeld()) {
                state.journal().hold(waiting, Transfer.UNEXPLAINED_NONCES, UNEXPLAINED);
            } else {
                state.journal().hold(waiting, search == Search.RUNNING ? SEARCHING : DISAGREEMENT);
            }
        }
    }
}
