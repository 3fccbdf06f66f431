package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A request for link faults. At least one of {@code cut}, {@code delayMillis}, {@code jitterMillis} and
 * {@code lossPercent} must have an effect; {@code cut} cannot be combined with the others.
 *
 * @param nodeKeys the nodes whose links are affected; left out where the path names one
 * @param cut whether to close the link and refuse new ones
 * @param delayMillis how long to hold back each message
 * @param jitterMillis maximum additional random delay
 * @param lossPercent percentage of messages to drop
 * @param seed for the random decisions; the node chooses one when left out
 * @param forSeconds time after which it heals by itself; never when left out
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LinkFaultRequest(
        @Size(min = 1, max = MAX_LINKS) @Schema(pattern = TextFormats.HASH) @Nullable
        List<@NotNull @Pattern(regexp = TextFormats.NODE_KEY, message = TextFormats.NODE_KEY_EXPECTED) String> nodeKeys,

        @Nullable Boolean cut,
        @Min(0) @Max(MAX_DELAY_MILLIS) @Nullable Integer delayMillis,
        @Min(0) @Max(MAX_DELAY_MILLIS) @Nullable Integer jitterMillis,
        @Min(0) @Max(100) @Nullable Integer lossPercent,
        @Nullable Long seed,
        @Min(1) @Max(MAX_SECONDS) @Nullable Long forSeconds) {

    public static final int MAX_LINKS = 1_024;
    public static final int MAX_DELAY_MILLIS = 10_000;

    /** Longest time after which a fault or a pause of the miner ends by itself: a day. */
    public static final long MAX_SECONDS = 86_400;
}
