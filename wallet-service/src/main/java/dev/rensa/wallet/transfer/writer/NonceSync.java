package dev.rensa.wallet.transfer.writer;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import java.util.function.Supplier;

/** Tells the queue of an account which nonces are used. Owned by the writer thread. */
public record NonceSync(
        TransferJournal journal, ChainStore store, Supplier<NonceMismatch> newMismatch, RecoveryPhase phase) {

    /**
     * Applies a node's view of an account. The first view starts the queue after the nonce of the account's last final
     * transfer. The queue assigns no nonce before that view, or while the node shows nonces that no transfer has.
     */
    public void apply(PublicKey sender, AccountView view) {
        AccountQueue queue = journal.open().queue(sender);
        if (!queue.isKnown()) {
            queue.begin(store.nonceAfterFinal(journal.network(), sender), view, newMismatch);
        }
        queue.learn(view, newMismatch);
        queue.awaitMined(phase.mempools().nextNonceOf(sender), newMismatch);
    }
}
