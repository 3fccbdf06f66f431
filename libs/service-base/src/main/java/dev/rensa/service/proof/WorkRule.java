package dev.rensa.service.proof;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.work.CompactTarget;
import java.util.function.LongSupplier;

/** Decides whether a mined header has its work. */
public interface WorkRule {

    /** The header names the required target, and its hash meets it. */
    WorkRule PROTOCOL = (header, required) -> header.target().equals(required) && required.isMetBy(header.hash());

    /** Far more than nodes allow, because nothing compares the clock of a service with theirs. */
    long MAX_FUTURE_MILLIS = 600_000;

    boolean holds(BlockHeader header, CompactTarget required);

    /** The protocol's rule with a clock. It refuses a header from the future, which makes the next targets easier. */
    static WorkRule withClock(LongSupplier clock) {
        return (header, required) -> {
            if (header.timestampMillis() > clock.getAsLong() + MAX_FUTURE_MILLIS) {
                throw UnprovenException.refusal(
                        "its block " + header.height() + " is over ten minutes ahead of this service's clock");
            }
            return PROTOCOL.holds(header, required);
        };
    }
}
