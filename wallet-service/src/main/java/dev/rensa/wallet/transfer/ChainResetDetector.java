package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.ChainReader;
import java.util.NavigableMap;

/**
 * Distinguishes a network reset from a lagging node. Used when the best node shares no followed block above 0 and has
 * less work than before. Not thread-safe.
 */
final class ChainResetDetector {

    /** A chain that shares nothing with one of fewer blocks than this may just have been reset. */
    private static final int MIN_HEIGHT = 10;

    /** Number of consecutive rounds, each at least one second, that must see only the new chain to confirm a reset. */
    private static final int ROUNDS = 30;

    private static final System.Logger LOG = System.getLogger(ChainResetDetector.class.getName());

    /** Consecutive rounds that saw a new chain. */
    private int rounds;

    /**
     * Checks for a reset. A reset requires a different first mined block, and no other chain for several rounds. One
     * wiped node must not end payments that other nodes still have.
     */
    boolean isCertain(ChainReader chain, NavigableMap<Long, BlockHash> followed) {
        BlockHash first = followed.get(ChainFollower.FIRST_MINED);
        boolean isSeen = first != null
                && followed.lastKey() >= MIN_HEIGHT
                && chain.hashAt(ChainFollower.FIRST_MINED)
                        .map(hash -> !hash.equals(first))
                        .orElse(false);
        rounds = isSeen ? rounds + 1 : 0;
        if (rounds < ROUNDS) {
            return false;
        }
        rounds = 0;
        return true;
    }

    /** The chain that is followed was seen. */
    void forget() {
        rounds = 0;
    }

    /** Ends all open transfers without committing. Runs on the writer thread. */
    static void end(Ledger ledger) {
        LOG.log(
                System.Logger.Level.WARNING,
                "the network {0} was reset: all known blocks are gone, and open transfers fail",
                ledger.network());
        for (Transfer transfer : ledger.open()) {
            ledger.end(
                    transfer,
                    TransferState.FAILED,
                    Transfer.NETWORK_RESET,
                    "the network was reset, and its former chain is gone");
        }
        ledger.forgetLanes();
    }
}
