package dev.rensa.wallet.key;

import java.time.Clock;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Allows one unlock attempt at a time, because Argon2id takes 64 MiB and hundreds of milliseconds. After a few failures
 * it delays attempts by one second, and doubles the delay each time. Thread-safe.
 */
final class UnlockThrottle {

    /** Failed attempts that cause no delay, to allow for typos. */
    static final int FREE = 3;

    /** Maximum delay. It allows 1,440 guesses per day and limits the wait of a legitimate user. */
    static final long LONGEST_WAIT_SECONDS = 60;

    private final Clock clock;
    private final Semaphore turn = new Semaphore(1);

    /** This field and the next are guarded by {@code turn}. */
    private int wrong;

    private long againAtMillis;

    UnlockThrottle(Clock clock) {
        this.clock = clock;
    }

    /**
     * Tries a secret.
     *
     * @throws TooManyGuessesException if it must wait; it was not tried then
     * @throws WrongSecretException if it is wrong, as the attempt says
     */
    <T> T attempt(Supplier<T> attempt) {
        if (!turn.tryAcquire()) {
            throw new TooManyGuessesException(1);
        }
        try {
            long waitMillis = againAtMillis - clock.millis();
            if (waitMillis > 0) {
                throw new TooManyGuessesException(Math.ceilDiv(waitMillis, 1000));
            }
            T opened = attempt.get();
            wrong = 0;
            return opened;
        } catch (WrongSecretException e) {
            wrong++;
            if (wrong > FREE) {
                long seconds = Math.min(LONGEST_WAIT_SECONDS, 1L << Math.min(wrong - FREE - 1, 6));
                againAtMillis = clock.millis() + seconds * 1000;
            }
            throw e;
        } finally {
            turn.release();
        }
    }
}
