package dev.rensa.wallet.transfer;

/**
 * A signed transfer that was final before the chain lost its block, and that is not mined again yet.
 *
 * @param height of the lost block, or {@link #UNKNOWN_HEIGHT} if the database has forgotten it
 */
public record LostTransfer(Transfer transfer, long height) {
    /** Above every real height. */
    public static final long UNKNOWN_HEIGHT = Long.MAX_VALUE / 4;

    /** Reason of a lost transfer that has ended unpaid. */
    public static final String REASON = "payment-lost";

    /** The value of a list's filter by state that selects lost transfers, open and ended ones. */
    public static final String FILTER = "lost";
}
