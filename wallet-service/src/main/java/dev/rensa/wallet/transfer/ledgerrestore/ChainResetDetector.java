package dev.rensa.wallet.transfer.ledgerrestore;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.fate.Finding;
import dev.rensa.wallet.transfer.tracking.ChainFollower;
import dev.rensa.wallet.transfer.writer.TransferJournal;
import dev.rensa.wallet.transfer.writer.WriterState;
import java.util.NavigableMap;
import org.jboss.logging.Logger;

/**
 * Distinguishes a chain that was reset or went back from a lagging node. Not thread-safe.
 */
final class ChainResetDetector {

    /** Below this height, a chain without a shared block may come from a reorganisation instead of a reset. */
    private static final int MIN_HEIGHT = 10;

    /** Number of consecutive rounds, each at least one second, that must see only the new chain to confirm a reset. */
    private static final int ROUNDS = 30;

    /** The clocks of validators agree within this time. */
    private static final long CLOCK_MARGIN_MILLIS = 60_000;

    private static final Logger LOG = Logger.getLogger(ChainResetDetector.class);

    /** Consecutive rounds that saw a new chain. */
    private int rounds;

    /** Consecutive rounds that saw a shorter chain. */
    private int shorterRounds;

    /** The height of the shorter chain in the last round. */
    private long shorterHeight = Long.MAX_VALUE;

    /** The ledger time at which the shorter chain was first seen. All followed blocks existed by then. */
    private long shorterSinceMillis = Long.MAX_VALUE;

    /**
     * Checks for a reset. A reset requires a different first mined block, and no other chain for several rounds. One
     * wiped node must not end payments that other nodes still have, so all nodes must answer.
     */
    boolean isConfirmed(CanonicalChain chain, NavigableMap<Long, BlockHash> followed, boolean allNodesAnswer) {
        BlockHash first = followed.get(ChainFollower.FIRST_MINED);
        boolean isSeen = allNodesAnswer
                && first != null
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

    /**
     * Checks whether a chain went back that ends below the followed one. A node that is down may have the missing
     * blocks, so every node must answer for several rounds. A node that advances may be catching up, so the count
     * starts again.
     *
     * @param mayLag whether the node's chain contradicts no block that the wallet knows
     */
    boolean hasGoneBack(boolean allNodesAnswer, boolean mayLag, long height) {
        boolean catchesUp = mayLag && height > shorterHeight;
        shorterHeight = height;
        shorterRounds = allNodesAnswer && !catchesUp ? shorterRounds + 1 : 0;
        return shorterRounds >= ROUNDS;
    }

    /**
     * Checks whether a shorter chain with rules 2 ends in a block that was made after all followed ones. Its node
     * is then not lagging, although the wallet may have kept no block of that height to compare.
     */
    boolean endsInNewerBlock(long tipMillis, long ledgerMillis) {
        if (shorterSinceMillis == Long.MAX_VALUE) {
            shorterSinceMillis = ledgerMillis;
        }
        return tipMillis - CLOCK_MARGIN_MILLIS > shorterSinceMillis;
    }

    /** Whether the followed chain is too short for a reset to be distinguished from a reorganisation. */
    static boolean isYoung(long height) {
        return height < MIN_HEIGHT;
    }

    /** Restarts all counts, because a node has shown the followed chain. */
    void clear() {
        rounds = 0;
        shorterRounds = 0;
        shorterHeight = Long.MAX_VALUE;
        shorterSinceMillis = Long.MAX_VALUE;
    }

    /** Ends all open transfers without committing. Runs on the writer thread. */
    static void endOpenTransfers(WriterState state) {
        TransferJournal journal = state.journal();
        LOG.warnf("the network %s was reset: all known blocks are gone, and open transfers fail", journal.network());
        for (Transfer transfer : journal.open().all()) {
            state.verdicts().conclude(transfer, new Finding.NetworkReset());
        }
        journal.open().resetQueues();
    }
}
