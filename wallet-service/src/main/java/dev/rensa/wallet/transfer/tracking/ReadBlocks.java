package dev.rensa.wallet.transfer.tracking;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.TransferRefusedException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Lets a request wait until the wallet has read what a node has shown it. */
public final class ReadBlocks {

    /** The wallet reads a block some milliseconds after a node has it. A longer lag refuses the request for now. */
    private static final int MAX_LOOKS = 20;

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(25);

    private ReadBlocks() {}

    /** Refuses while a view of an account has transactions that the wallet has not read. */
    public static void require(ReconciliationStore store, BlockHash network, PublicKey account, AccountView view) {
        require(() -> !store.isBehind(network, account, view));
    }

    /** The same for any condition on the blocks that the wallet has read. */
    public static void require(BooleanSupplier isRead) {
        for (int look = 1; !isRead.getAsBoolean(); look++) {
            if (look == MAX_LOOKS) {
                throw TransferRefusedException.reconciling();
            }
            LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
        }
    }
}
