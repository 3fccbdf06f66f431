package dev.rensa.wallet.key;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The numbers from which wallets without a reference get their keys, and the search for those that a loss has taken.
 *
 * <p>A number is higher than the last one, and at least the minutes since 1970. A database that went back unnoticed
 * therefore uses other numbers than before, unless the service creates more than one such wallet per minute.
 *
 * <p>Example: a backup is made in minute 100, wallets get the numbers 130, 131 and 170, and the backup is restored in
 * minute 200.
 *
 * <ol>
 *   <li>The search asks the ledger for each number from before 100 to {@link #GAP} beyond 200. Each wallet that it finds
 *       above 200 moves that end. No number is given meanwhile.
 *   <li>The next number is {@link #RESERVE} beyond the highest one that may be lost, because the ledger does not know a
 *       wallet that nobody has paid yet.
 * </ol>
 *
 * @param last the highest number that was given or reserved
 * @param nextSearched null unless a search runs
 * @param highestLost the highest number that the search knows or assumes to be lost
 * @param gap how many unused numbers end the search
 * @param accountsAfter the last wallet whose further accounts were looked for; empty before the first, and null after all
 */
public record WalletNumbers(
        long last,
        @Nullable Long nextSearched,
        long highestLost,
        int gap,
        @Nullable String accountsAfter) {

    /** It is well above the reserve, so that a search from an older backup gets past later restores. */
    public static final int GAP = 1_500;

    public static final int RESERVE = 500;

    public static final WalletNumbers NONE = new WalletNumbers(0, null, 0, GAP, null);

    /** The clocks of replicas, of the backup command and of the ledger may differ by this much. */
    private static final int SKEW_MINUTES = 60;

    public boolean isSearching() {
        return nextSearched != null;
    }

    /** Whether a new number could be that of a lost wallet. That ends with the search after a loss. */
    public boolean isBlocked() {
        return highestLost > 0 && last < highestLost + RESERVE;
    }

    /** Makes {@link #last} a new number, unless the numbers are blocked. */
    public WalletNumbers next(long nowMillis) {
        return isBlocked()
                ? this
                : new WalletNumbers(
                        Math.max(last + 1, minute(nowMillis)), nextSearched, highestLost, gap, accountsAfter);
    }

    /** Starts the search. It begins below {@link #last}, because a number is given before its wallet is stored. */
    public WalletNumbers afterLoss(long fromMillis, long nowMillis) {
        long first = Math.max(last - GAP, minute(fromMillis) - SKEW_MINUTES);
        return new WalletNumbers(
                last,
                nextSearched == null ? first : Math.min(first, nextSearched),
                Math.max(Math.max(last, highestLost), minute(nowMillis)),
                GAP,
                "");
    }

    /** Starts the search again, for the wallets that were created since a time. */
    public WalletNumbers searchAgain(long sinceMillis, int unused) {
        long first = minute(sinceMillis) - SKEW_MINUTES;
        boolean goesOn = nextSearched != null && isBlocked() && nextSearched < first;
        return new WalletNumbers(last, goesOn ? nextSearched : Long.valueOf(first), highestLost, unused, "");
    }

    /**
     * Records a step of the search, and ends the search after its last number.
     *
     * @param next the first number that is not searched yet
     * @param found the highest number of the step whose wallet was lost, or 0
     */
    public WalletNumbers searchedUpTo(long next, long found, long nowMillis) {
        long highest = Math.max(highestLost, found);
        return next > Math.max(Math.max(highest, last), minute(nowMillis)) + gap
                ? new WalletNumbers(Math.max(last, highest + RESERVE), null, highest, gap, accountsAfter)
                : new WalletNumbers(last, next, highest, gap, accountsAfter);
    }

    public WalletNumbers withAccountsAfter(@Nullable String wallet) {
        return new WalletNumbers(last, nextSearched, highestLost, gap, wallet);
    }

    private static long minute(long millis) {
        return TimeUnit.MILLISECONDS.toMinutes(millis);
    }
}
