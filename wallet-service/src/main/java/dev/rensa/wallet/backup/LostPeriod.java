package dev.rensa.wallet.backup;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The time between a backup and its restore. The database lacks all that changed in it.
 *
 * @param fromMillis when the backup was made, in milliseconds since 1970-01-01 UTC
 */
public record LostPeriod(long fromMillis, long untilMillis) {

    public String describe() {
        return "The wallet has lost its changes from " + time(fromMillis) + " to " + time(untilMillis);
    }

    /** What the operator must do, because the ledger does not show it. */
    public String advice() {
        return describe()
                + ". It admits only an administrator of its settings and signs nothing, until that person has repeated"
                + " these changes and confirmed them. `rensa wallet review` shows what to check while the wallet runs";
    }

    private static Instant time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS);
    }
}
