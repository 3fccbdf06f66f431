package dev.rensa.wallet.transfer.writer;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for the writer's replies, with a timeout. */
public final class WriterReplies {

    /** Longer than any commit on a responsive database. */
    public static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    private WriterReplies() {}

    /**
     * The writer's answer.
     *
     * @throws WriterTimeoutException if none comes within {@link #LONGEST_WAIT}; whether the work was done is not known
     *     then
     */
    public static <T> T await(CompletionStage<T> answer) {
        return await(answer, LONGEST_WAIT);
    }

    static <T> T await(CompletionStage<T> answer, Duration longest) {
        try {
            return answer.toCompletableFuture().get(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new WriterTimeoutException("the wallet did not answer within " + longest.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WriterTimeoutException("interrupted while waiting for the transfer writer", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException("the wallet could not process this request", e.getCause());
        }
    }

    /** Waits until the outcome is known, and throws what the work has thrown. */
    static <T> T awaitWithoutTimeout(CompletableFuture<T> answer) throws IOException {
        try {
            return answer.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WriterTimeoutException("interrupted while waiting for the transfer writer", e);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException failed -> throw failed;
                case RuntimeException failed -> throw failed;
                case null, default -> throw new IllegalStateException("the wallet could not process this request", e);
            }
        }
    }
}
