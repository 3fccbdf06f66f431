package dev.rensa.wallet.api.books;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.books.BooksException;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.ws.rs.core.HttpHeaders;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Repeats a question to the books for a short while, and then answers with their problem. */
public final class BookQuestions {

    /** A request waits this long for the tracker, which reads new blocks once per second. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private BookQuestions() {}

    public static <T> T ask(Supplier<T> question) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return question.get();
            } catch (BooksException e) {
                ProblemException problem = new ProblemException(e.problem(), String.valueOf(e.getMessage()));
                if (e.problem() != WalletProblem.BOOKS_BEHIND) {
                    throw problem;
                }
                if (System.nanoTime() - deadline > 0) {
                    throw problem.withHeader(HttpHeaders.RETRY_AFTER, PATIENCE.toSeconds());
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }
}
