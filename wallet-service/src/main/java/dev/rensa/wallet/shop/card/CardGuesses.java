package dev.rensa.wallet.shop.card;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Slows down a caller that presents unknown cards. Each replica counts for itself. Thread-safe. */
final class CardGuesses {

    /** Unknown cards in a row that cause no wait. */
    static final int FREE = 10;

    /** The time after which one unknown card is forgotten. */
    static final long MILLIS_EACH = 6_000;

    /** By caller: when all its unknown cards are forgotten. Only callers with a key or a token get here. */
    private final Map<String, Long> forgottenAt = new ConcurrentHashMap<>();

    /** Known cards wait too. Otherwise the answer would still tell a right guess from a wrong one. */
    void requireTurn(String caller, long nowMillis) {
        long waitMillis = forgottenAt.getOrDefault(caller, nowMillis) - nowMillis - (FREE - 1) * MILLIS_EACH;
        if (waitMillis > 0) {
            long seconds = Math.ceilDiv(waitMillis, 1000);
            throw new ProblemException(
                            WalletProblem.TOO_MANY_GUESSES, "too many unknown cards: try again in " + seconds + " s")
                    .withHeader("Retry-After", seconds);
        }
    }

    void count(String caller, long nowMillis) {
        forgottenAt.values().removeIf(time -> time <= nowMillis);
        forgottenAt.merge(caller, nowMillis + MILLIS_EACH, (earlier, _) -> earlier + MILLIS_EACH);
    }
}
