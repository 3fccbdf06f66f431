package dev.rensa.wallet.transfer.recovery;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.transaction.Transaction;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether an administrator has yet to check what a loss of data has brought back.
 *
 * <p>Example: a key is revoked at noon, and the database returns to the morning. The key is valid again, and nothing but a
 * person remembers why it must not be.
 *
 * <ol>
 *   <li>A restore records its loss. A rollback is recorded when an audit entry is gone, when a recovery phase reads
 *       forgotten transactions, or when the ledger knows a new wallet already.
 *   <li>The API then admits only the administrators of the settings, and the writer signs no payment.
 *   <li>An administrator repeats the lost changes, and confirms.
 * </ol>
 *
 * <p>Requests and the writer read a copy in memory, which {@link #refresh} renews. Thread-safe.
 */
public final class RestoreReview {

    /** Why a request or a transfer waits. */
    public static final String WAITING = "the wallet has lost changes of keys, cards or policies, and waits until an"
            + " administrator has checked them with `rensa wallet review`";

    private static final Set<RecoveryWait> UNREAD =
            Set.of(RecoveryWait.BLOCKS, RecoveryWait.OLD_BLOCKS, RecoveryWait.NEW_BLOCK);

    private final LossStore store;

    private volatile @Nullable Loss last;
    private volatile boolean isRestoring;
    private volatile Runnable onConfirmation = () -> {};

    /** The first block that the present generation of the recovery phase has read. For the tracker thread. */
    private FirstBlock first = new FirstBlock(-1, 0);

    private record FirstBlock(long generation, long timeMillis) {}

    public RestoreReview(LossStore store) {
        this.store = store;
        this.last = store.last().orElse(null);
    }

    /** Whether a loss waits for its confirmation. */
    public boolean isOpen() {
        return isRestoring || last().filter(Loss::isOpen).isPresent();
    }

    /** Empty if the database has never gone back, as far as the wallet knows. */
    public Optional<Loss> last() {
        return Optional.ofNullable(last);
    }

    /** Looks for a rollback, and reads what other replicas have recorded. One runs at a time, so no stale read wins. */
    public synchronized void refresh() {
        store.checkChanges();
        Optional<Loss> stored = store.last();
        if (!stored.equals(last()) && stored.filter(Loss::isOpen).isEmpty()) {
            onConfirmation.run();
        }
        last = stored.orElse(null);
    }

    /** Sets work that must succeed before a confirmation takes effect here: it reloads what the administrator has changed. */
    public void onConfirmation(Runnable work) {
        onConfirmation = work;
    }

    /** The keys of a backup are valid from its commit on, so the review is open from before that. */
    public void beginRestore() {
        isRestoring = true;
    }

    /** Call it also if the restore has failed. */
    public void endRestore() {
        try {
            refresh();
        } finally {
            isRestoring = false;
        }
    }

    /**
     * Looks at blocks before they are stored. Forgotten transactions show a rollback only in the blocks that a recovery
     * phase has yet to read. Later ones come from another program with the same keys, which must not close the service.
     */
    public void noteBlocks(RecoveryPhase.State phase, List<Block> blocks, List<Transaction> forgotten) {
        if (blocks.isEmpty() || Collections.disjoint(phase.waits(), UNREAD)) {
            return;
        }
        if (first.generation() != phase.generation()) {
            first = new FirstBlock(
                    phase.generation(), blocks.getFirst().header().timestampMillis());
        }
        Set<PublicKey> senders = sendersOf(forgotten);
        if (senders.isEmpty()) {
            return;
        }
        if (store.last().filter(loss -> loss.isOpen() || !loss.isCompared()).isEmpty()) {
            store.checkSenders(senders, first.timeMillis(), phase.sinceMillis());
        }
        refresh();
    }

    /**
     * Remembers the accounts that another program has paid from while the wallet was watching. Otherwise each payment of
     * that program during a restart would close the service. Call it after the blocks are stored.
     *
     * @param phase from before the blocks were stored, like the mempools
     * @param mempools their transactions are the wallet's own, from the lost time
     */
    public void notePaidElsewhere(RecoveryPhase.State phase, Mempools mempools, List<Transaction> forgotten) {
        Set<PublicKey> senders = sendersOf(forgotten.stream()
                .filter(each -> each.nonce() >= mempools.nextNonceOf(each.sender()))
                .toList());
        boolean isWatching =
                Collections.disjoint(phase.waits(), UNREAD) && !phase.waits().contains(RecoveryWait.OWN_NODES);
        if (!senders.isEmpty() && isWatching && !isOpen()) {
            store.markPaidElsewhere(senders);
        }
    }

    /** The ledger knows the wallet of a number that the database has never given out. */
    public void noteLostWallet() {
        store.noteLostWallet();
        refresh();
    }

    /** All wallets of a test network pay from the faucet's account, so it is left out. */
    private static Set<PublicKey> sendersOf(List<Transaction> forgotten) {
        return forgotten.stream()
                .map(Transaction::sender)
                .filter(sender -> !sender.equals(DevelopmentGenesis.faucet()))
                .collect(Collectors.toSet());
    }

    /** Notes that the wallet has read all blocks, so that the last loss explains no further forgotten transaction. */
    public void noteCompared() {
        last().filter(loss -> !loss.isCompared()).ifPresent(loss -> {
            store.markCompared(loss);
            refresh();
        });
    }

    /** Joins the caller's transaction, after which the caller {@link #refresh refreshes}. False if nothing has changed. */
    public boolean confirm(Loss loss) {
        return store.confirm(loss);
    }
}
