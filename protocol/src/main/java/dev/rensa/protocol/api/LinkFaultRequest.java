package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request for link faults. At least one of {@code cut}, {@code delayMillis}, {@code jitterMillis} and
 * {@code lossPercent} must have an effect; {@code cut} cannot be combined with the others.
 *
 * @param nodeKeys the nodes whose links are affected, 1 to 1,024; left out where the path names one
 * @param cut whether to close the link and refuse new ones
 * @param delayMillis how long to hold back each message, 0 to 10,000
 * @param jitterMillis maximum additional random delay, 0 to 10,000
 * @param lossPercent percentage of messages to drop, 0 to 100
 * @param seed for the random decisions; the node chooses one when left out
 * @param forSeconds time after which it heals by itself, 1 to 86,400; never when left out
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LinkFaultRequest(
        @Nullable List<String> nodeKeys,
        @Nullable Boolean cut,
        @Nullable Integer delayMillis,
        @Nullable Integer jitterMillis,
        @Nullable Integer lossPercent,
        @Nullable Long seed,
        @Nullable Long forSeconds) {

    /** A cut that lasts until it is healed. */
    public static LinkFaultRequest cut(List<String> nodeKeys) {
        return new LinkFaultRequest(nodeKeys, true, null, null, null, null, null);
    }
}
