package dev.rensa.wallet.transfer.dbrestore;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import dev.rensa.wallet.transfer.tracking.Tracker;
import dev.rensa.wallet.transfer.writer.AccountQueue;
import dev.rensa.wallet.transfer.writer.ExclusiveWork;
import dev.rensa.wallet.transfer.writer.FollowUpCommands;
import dev.rensa.wallet.transfer.writer.TransferWriter;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Restores a backup, and later releases its unsigned transfers. Those transfers are held, because the original wallet
 * may have paid them since the backup. Thread-safe.
 */
public final class BackupRestore {

    private final ForgottenStore store;
    private final ChainStore chainStore;
    private final TransferWriter writer;
    private final Tracker tracker;
    private final FollowUpCommands followUps;
    private final RestoreReview review;

    public BackupRestore(
            TransferWriter writer,
            Tracker tracker,
            FollowUpCommands followUps,
            ForgottenStore store,
            ChainStore chainStore,
            RestoreReview review) {
        this.review = review;
        this.store = store;
        this.chainStore = chainStore;
        this.followUps = followUps;
        this.writer = writer;
        this.tracker = tracker;
    }

    /**
     * Replaces the stored data while nothing else writes, and reloads the state.
     *
     * @throws IOException as the work does
     */
    public <T> T replace(ExclusiveWork<T> work) throws IOException {
        return tracker.between(() -> writer.exclusively(() -> {
            review.beginRestore();
            try {
                return work.run();
            } finally {
                review.endRestore();
            }
        }));
    }

    /** Senders of held transfers. */
    public CompletionStage<List<PublicKey>> senders(BlockHash network) {
        return writer.submit(
                network,
                state -> state.open().all().stream()
                        .filter(Transfer::isHeld)
                        .map(Transfer::sender)
                        .distinct()
                        .toList());
    }

    /**
     * The result of a release.
     *
     * @param released number of released transfers
     * @param held transfers that stay held, because their account has forgotten pending transactions or may appear in
     *     unread blocks
     */
    public record Released(int released, int held) {}

    /**
     * Releases held transfers once the original wallet is stopped. An account stays held while nodes have forgotten
     * transactions from it, or until this wallet has read the chain up to the node's tip. Either could contain the
     * payment.
     *
     * @param views the accounts of {@link #senders} as a node sees them
     */
    public CompletionStage<Released> release(BlockHash network, Map<PublicKey, AccountView> views, String actor) {
        return writer.submit(network, state -> {
            List<Transfer> held =
                    state.open().all().stream().filter(Transfer::isHeld).toList();
            Set<PublicKey> quiet = new HashSet<>();
            views.forEach((sender, view) -> {
                if (state.leases().holds(sender) && isExplained(state, sender, view)) {
                    quiet.add(sender);
                }
            });
            List<Transfer> checked =
                    held.stream().filter(each -> quiet.contains(each.sender())).toList();
            state.forgottenPayments().refresh();
            List<Transfer> released = new ArrayList<>();
            for (Transfer transfer : state.verdicts().signable(checked)) {
                released.add(state.journal()
                        .step(
                                transfer,
                                transfer.released(state.journal().now()),
                                actor,
                                "released: the original wallet is stopped and did not pay it"));
            }
            state.journal().commit();
            followUps.later(network, released);
            return new Released(released.size() + releaseAccounts(state, network), (int)
                    state.open().all().stream().filter(Transfer::isHeld).count());
        });
    }

    /** Ends the wait for own nodes that do not report after a rollback. Returns false if no rollback is open. */
    public boolean skipMissingNodes() {
        return store.skipMissingNodes();
    }

    /** Lets accounts pay although their earlier transactions are missing. Returns the number of waiting transfers. */
    private int releaseAccounts(WriterState state, BlockHash network) {
        int waiting = store.waitingFor(network, Transfer.UNEXPLAINED_NONCES);
        if (waiting > 0 || state.open().hasUnexplainedNonces()) {
            store.setReleased(network, state.journal().now());
        }
        return waiting;
    }

    private boolean isExplained(WriterState state, PublicKey sender, AccountView view) {
        AccountQueue queue = state.open().queue(sender);
        state.nonceSync().apply(sender, view);
        return chainStore.covers(state.journal().network(), view)
                && !queue.hasForeignPending(view)
                && view.nextNonce() >= state.phase().mempools().nextNonceOf(sender);
    }
}
