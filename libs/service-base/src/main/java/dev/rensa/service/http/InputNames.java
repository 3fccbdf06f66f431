package dev.rensa.service.http;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names that have a meaning in one of the three APIs. A client expects them to work. A service does not have
 * the routes of the others, so the names are listed here. {@code RestToolsIT} compares them with the OpenAPI files.
 */
final class InputNames {
    private static final Pattern PUNCTUATION = Pattern.compile("[^a-z0-9]");

    /** Shorter names are one letter away from cache busters such as {@code t} and {@code ts}. */
    private static final int MIN_MISSPELT_LENGTH = 4;

    private static final Set<String> PARAMETERS = names("""
            account address addresses after approvalId asset at attackers before block blocks cardId counterparty
            customer day dayBegins deleteHistory direction dryRun force forSeconds from hash height heights holdId id
            idempotencyKey index keyId kind label last lastDay lastEventId limit memo month name names nodeKey offset
            order payee payer paymentId payoutId payouts points prefer q recoveryId reference sale sender share shop
            situation start startHeight state time to transfer transferId types unlimited unpaid version wait wallet
            webhookId zone
            """);

    /** The fields of bodies. {@code a}, {@code b} and {@code nonce} are left out, because they also name cache busters. So is
     * {@code price}, which programs have sent with their payments since before it had a meaning. */
    private static final Set<String> FIELDS = names("""
            action admits amount approvalAbove assets attackerBlocks behaviour cap card coins confirmations
            controllable cut days deadlineMillis decimals definition delayMillis earnAmount earnQuantity fee file
            former heal holder honest jitterMillis left lines lossPercent maxCharge maxDay maxEarn maxTransfer
            membersOnly miner mnemonic monthEnd months networkId node nodeKeys nodes note operations passphrase
            payAgain quantity raw recipient recipients right role seconds secret seed signature symbol timeMillis
            transferable urgency url utcOffsetMinutes validity validUntil validUntilMillis walletId wallets words
            """);

    /** Names that select a page, here or in other APIs. */
    private static final Set<String> CURSORS =
            names("after before cursor from next offset page pageToken skip start startingAfter");

    /** These would count as misspellings. */
    private static final Set<String> CACHE_BUSTERS = Set.of("_hash", "_time", "_version");

    private InputNames() {}

    /** Whether a name is a parameter of some call, or a misspelling of one. */
    static boolean isParameter(String name) {
        return isAmong(name, PARAMETERS);
    }

    static boolean isField(String name) {
        return isAmong(name, FIELDS);
    }

    static boolean isCursor(String name) {
        return isAmong(name, CURSORS);
    }

    private static boolean isAmong(String name, Set<String> names) {
        String given = plain(name);
        return !CACHE_BUSTERS.contains(name) && names.stream().anyMatch(known -> isNear(given, known));
    }

    /** Whether two names differ at most in case, in punctuation and by one typing error. */
    static boolean resembles(String given, String known) {
        return isNear(plain(given), plain(known));
    }

    /** A typing error adds, drops or replaces one character, or swaps two neighbours. */
    private static boolean isNear(String given, String known) {
        if (known.length() < MIN_MISSPELT_LENGTH) {
            return given.equals(known);
        }
        int start = 0;
        int givenEnd = given.length();
        int knownEnd = known.length();
        while (start < Math.min(givenEnd, knownEnd) && given.charAt(start) == known.charAt(start)) {
            start++;
        }
        while (start < Math.min(givenEnd, knownEnd) && given.charAt(givenEnd - 1) == known.charAt(knownEnd - 1)) {
            givenEnd--;
            knownEnd--;
        }
        boolean isSwap = givenEnd == start + 2
                && knownEnd == start + 2
                && given.charAt(start) == known.charAt(start + 1)
                && given.charAt(start + 1) == known.charAt(start);
        return isSwap || Math.max(givenEnd, knownEnd) <= start + 1;
    }

    private static String plain(String name) {
        return PUNCTUATION.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
    }

    private static Set<String> names(String text) {
        return Stream.of(text.strip().split("\\s+", -1)).map(InputNames::plain).collect(Collectors.toUnmodifiableSet());
    }
}
