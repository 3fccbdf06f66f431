package dev.rensa.wallet.node;

import dev.rensa.service.node.NodeUnavailableException;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Shares the answer of a node among the requests that have the same question at about the same time. Thread-safe. */
final class RecentAnswers<T> {

    /** A new block ends the age early, so that a client can spend what it has just seen arrive. */
    static final long MAX_AGE_MILLIS = 200;

    private static final int MAX_ENTRIES = 10_000;

    /** Usually longer than the timeouts of all nodes together. */
    private static final long MAX_WAIT_SECONDS = 20;

    private final TrackedBlocks blocks;
    private final Clock clock;
    private final Function<String, T> question;
    private final Map<String, Entry<T>> entries = new ConcurrentHashMap<>();

    RecentAnswers(TrackedBlocks blocks, Clock clock, Function<String, T> question) {
        this.blocks = blocks;
        this.clock = clock;
        this.question = question;
    }

    /**
     * An answer that is at most {@value #MAX_AGE_MILLIS} ms old.
     *
     * @throws NodeUnavailableException if no node answers
     */
    T get(String name) {
        long now = clock.millis();
        Entry<T> mine = new Entry<>(now, blocks.addedCount());
        Entry<T> shared = entries.compute(
                name,
                (_, present) -> present != null
                                && Math.abs(now - present.askedAtMillis) < MAX_AGE_MILLIS
                                && present.blockCount >= mine.blockCount
                                && !present.answer.isCompletedExceptionally()
                        ? present
                        : mine);
        if (shared == mine) {
            ask(name, mine.answer);
        }
        return await(shared.answer);
    }

    private T await(CompletableFuture<T> answer) {
        try {
            return answer.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new NodeUnavailableException("no node answered within " + MAX_WAIT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeUnavailableException("interrupted while waiting for a node", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof NodeUnavailableException unavailable
                    ? unavailable
                    : new IllegalStateException("a call to a node failed unexpectedly", e);
        }
    }

    private void ask(String name, CompletableFuture<T> answer) {
        if (entries.size() > MAX_ENTRIES) {
            entries.values().removeIf(entry -> entry.answer.isDone());
        }
        try {
            answer.complete(question.apply(name));
        } catch (RuntimeException e) {
            answer.completeExceptionally(e);
        }
    }

    /** A request to a node, compared by identity. */
    private static final class Entry<T> {
        private final long askedAtMillis;
        private final long blockCount;
        private final CompletableFuture<T> answer = new CompletableFuture<>();

        Entry(long askedAtMillis, long blockCount) {
            this.blockCount = blockCount;
            this.askedAtMillis = askedAtMillis;
        }
    }
}
