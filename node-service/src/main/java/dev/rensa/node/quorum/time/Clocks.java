package dev.rensa.node.quorum.time;

import dev.rensa.node.chain.AdjustedClock;
import dev.rensa.node.peer.link.Timers;
import java.util.function.LongSupplier;

/**
 * The clocks of a node of a quorum network.
 *
 * @param clock the ledger clock
 * @param monotonicMillis a clock that never goes back
 * @param stepLimit how far the ledger clock may move ledger time at once
 */
public record Clocks(AdjustedClock clock, LongSupplier monotonicMillis, Timers timers, StepLimit stepLimit) {}
