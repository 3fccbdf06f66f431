package dev.rensa.wallet.transfer.recovery;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A time whose changes the database lacks. Times are milliseconds since 1970-01-01 UTC.
 *
 * @param untilMillis when the backup was restored, or the rollback noticed. It identifies the loss
 * @param isCompared whether the wallet has read the blocks of that time
 * @param confirmedAtMillis null until an administrator has confirmed the review
 */
public record Loss(
        Cause cause,
        long fromMillis,
        long untilMillis,
        boolean isCompared,
        @Nullable Long confirmedAtMillis) {

    /** How the database went back. */
    public enum Cause {
        RESTORE,
        ROLLBACK;

        /** The name in the API and in the database. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean isOpen() {
        return confirmedAtMillis == null;
    }
}
