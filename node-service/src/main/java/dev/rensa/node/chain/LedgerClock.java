package dev.rensa.node.chain;

import dev.rensa.protocol.execution.BlockContext;

/**
 * The time of the ledger. Deadlines and last days refer to it. It can be far from the machine's clock, so timeouts and
 * ages must not use it. Thread-safe.
 */
@FunctionalInterface
public interface LedgerClock {

    /** The rules of the head, and the time that a block would get now. */
    BlockContext nextBlock();

    /** The time that a block would get now. It is above the head's. */
    default long timeMillis() {
        return nextBlock().timeMillis();
    }
}
