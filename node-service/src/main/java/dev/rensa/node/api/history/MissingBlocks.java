package dev.rensa.node.api.history;

import dev.rensa.node.chain.ChainView;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;

/** Tells a client which blocks this node lacks. */
public final class MissingBlocks {

    private MissingBlocks() {}

    /** The height from which the node has all blocks. Right after a join it is above the head. */
    public static long oldest(ChainView chain) {
        long base = chain.baseHeight();
        return base == 0 ? 0 : base + 1;
    }

    /** Whether the node has no body of this height, and will get none. */
    public static boolean lacks(ChainView chain, long height) {
        return height > 0 && height <= chain.baseHeight();
    }

    /** The problem for such a height. */
    public static ProblemException at(ChainView chain, long height) {
        return new ProblemException(
                RejectionReason.BELOW_SNAPSHOT_BASE,
                "this node has deleted block " + height + " or has joined above it: its oldest block is "
                        + oldest(chain) + ". Ask a node that has every block");
    }

    /** The problem for something that may be in a missing block. */
    public static ProblemException notFound(ChainView chain, String detail) {
        long oldest = oldest(chain);
        return new ProblemException(
                RejectionReason.NOT_FOUND,
                oldest == 0
                        ? detail
                        : detail + ". Its oldest block is " + oldest + ": ask a node that has every block");
    }
}
