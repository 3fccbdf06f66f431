package dev.rensa.wallet.transfer;

import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * The id of a transfer. Ids sort in the order of creation.
 *
 * @param value 32 lower-case hexadecimal digits: 48 bits of milliseconds, 16 bits of a counter, 64 random bits
 */
public record TransferId(String value) implements Comparable<TransferId> {

    /** Ids that were generated from this time on are not below the result, and earlier ones are. */
    public static TransferId lowestAt(long timeMillis) {
        long millis = Math.clamp(timeMillis, 0, Long.MAX_VALUE >> Source.COUNTER_BITS);
        return new TransferId(HexFormat.of().toHexDigits(millis << Source.COUNTER_BITS) + "0".repeat(16));
    }

    /** When it was generated. */
    public long timeMillis() {
        return HexFormat.fromHexDigitsToLong(value, 0, 16) >>> Source.COUNTER_BITS;
    }

    @Override
    public int compareTo(TransferId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }

    /** Generates ids. Not thread-safe. */
    public static final class Source {
        private static final int COUNTER_BITS = 16;

        private final SecureRandom random;
        private long last;

        public Source(SecureRandom random) {
            this.random = random;
        }

        /** Returns an id greater than all previous ones, even if the clock stops or goes back. */
        public TransferId next(long nowMillis) {
            last = Math.max(last + 1, nowMillis << COUNTER_BITS);
            HexFormat hex = HexFormat.of();
            return new TransferId(hex.toHexDigits(last) + hex.toHexDigits(random.nextLong()));
        }
    }
}
