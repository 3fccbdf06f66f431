package dev.rensa.protocol.api;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;

/**
 * A move of the lab's clock.
 *
 * @param timeMillis the new ledger time, in milliseconds since 1970. A time that has passed changes nothing
 */
public record ClockRequest(
        @NotNull @Min(0) @Max(LATEST_MILLIS) Long timeMillis) {

    /** The start of the year 2100. A move cannot be undone, so a time in a wrong unit must be refused. */
    public static final long LATEST_MILLIS = 4_102_444_800_000L;
}
