package dev.rensa.node.sync;

import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.work.Work;
import java.math.BigInteger;

/**
 * Decides whether the head is close enough to the best known header. Becoming ready has a stricter threshold than
 * staying ready; otherwise each new block would make the node unready until its body arrives. The wait for undelivered
 * bodies is limited; otherwise a miner that withholds blocks could stop the network.
 */
final class Readiness {

    /** What may be missing for a node to become ready. On a distant node, some bodies are always on their way. */
    private static final Lag READY_WITHIN = new Lag(2, 1_000);

    /** What must be missing for it to become unready. A lost request for a body alone takes over two seconds. */
    private static final Lag UNREADY_BEYOND = new Lag(20, 5_000);

    /**
     * How long neither the head nor the lowest missing body may move: three times what a silent peer has for an answer.
     */
    static final long STALL_MILLIS = 60_000;

    private final long spacingMillis;
    private boolean ready = true;
    private boolean withheld;
    private BlockHash head = BlockHash.ZERO;
    private long firstMissing;
    private long movedMillis;

    Readiness(long spacingMillis) {
        this.spacingMillis = spacingMillis;
    }

    /**
     * Updates the readiness.
     *
     * @param best the valid header with the most work
     * @param missing height of the lowest block of the best header's branch whose body is not stored
     */
    boolean update(ChainHead newHead, ChainHead best, long missing, long nowMillis) {
        // Once the node continues without the missing bodies, its own blocks do not count as progress on them.
        boolean moved = missing != firstMissing || (!withheld && !newHead.hash().equals(head));
        if (moved || (ready && !withheld)) {
            movedMillis = nowMillis;
        }
        head = newHead.hash();
        firstMissing = missing;
        Lag permitted = ready && !withheld ? UNREADY_BEYOND : READY_WITHIN;
        // A network with distant validators makes fewer blocks than its spacing permits.
        boolean isRecent = best.header().timestampMillis() - newHead.header().timestampMillis() <= permitted.millis();
        boolean near =
                isWithin(newHead, best.work(), isRecent ? permitted.blocksAt(spacingMillis) : permitted.blocks());
        boolean isStalled = nowMillis - movedMillis >= STALL_MILLIS;
        withheld = !near && !moved && (withheld || (isStalled && !ready));
        ready = near || withheld;
        return ready;
    }

    /** Whether it is ready although the bodies of the best header's branch are missing. */
    boolean isWithheld() {
        return withheld;
    }

    /** Whether {@code work} is at most that many blocks of the head's difficulty ahead of the head. */
    static boolean isWithin(ChainHead head, Work work, long blocks) {
        BigInteger slack = Work.ofTarget(head.header().target()).value().multiply(BigInteger.valueOf(blocks));
        return work.value().subtract(head.work().value()).compareTo(slack) <= 0;
    }
}
