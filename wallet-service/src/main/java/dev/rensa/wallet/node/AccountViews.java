package dev.rensa.wallet.node;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.node.NodeUnavailableException;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Gatherers;

/**
 * Accounts as the best node sees them. A thousand requests for one account at the same moment ask the node once.
 * Thread-safe.
 */
@Singleton
public final class AccountViews {

    /**
     * Maximum age of a cached response, in milliseconds. The writer adds the funds that it has reserved since. A new
     * block ends the age early, so that a client can spend what it has just seen arrive.
     */
    private static final long MAX_AGE_MILLIS = 200;

    /** Maximum number of cached responses. */
    private static final int MAX_ENTRIES = 10_000;

    /** Concurrent node calls per request, enough to hide network latency. */
    private static final int MAX_AT_ONCE = 16;

    /** Usually longer than the timeouts of all nodes together. */
    private static final long MAX_WAIT_SECONDS = 20;

    private final Nodes nodes;
    private final Clock clock;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    public AccountViews(Nodes nodes, Clock clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    /**
     * The account of a key, at most {@value #MAX_AGE_MILLIS} ms old.
     *
     * @throws NodeUnavailableException if no node answers
     */
    public AccountView get(PublicKey account) {
        String address = new Address(nodes.requireNetwork().addressPrefix(), account).toString();
        long now = clock.millis();
        Entry mine = new Entry(now, nodes.trackedBlocks().addedCount());
        Entry shared = entries.compute(
                address,
                (key, present) -> present != null
                                && now - present.askedAtMillis < MAX_AGE_MILLIS
                                && present.blockCount >= mine.blockCount
                                && !present.answer.isCompletedExceptionally()
                        ? present
                        : mine);
        if (shared == mine) {
            ask(address, mine.answer);
        }
        return answer(shared);
    }

    /**
     * The accounts of several keys, in their order, {@value #MAX_AT_ONCE} asked at a time.
     *
     * @throws NodeUnavailableException if no node answers for one of them
     */
    public List<AccountView> getAll(List<PublicKey> keys) {
        return keys.stream()
                .gather(Gatherers.mapConcurrent(MAX_AT_ONCE, this::get))
                .toList();
    }

    private static AccountView answer(Entry shared) {
        try {
            return shared.answer.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new NodeUnavailableException("no node returned the account within " + MAX_WAIT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeUnavailableException("interrupted while waiting for a node", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof NodeUnavailableException unavailable
                    ? unavailable
                    : new IllegalStateException("a call to a node failed unexpectedly", e);
        }
    }

    private void ask(String address, CompletableFuture<AccountView> answer) {
        if (entries.size() > MAX_ENTRIES) {
            entries.values().removeIf(entry -> entry.answer.isDone());
        }
        try {
            answer.complete(nodes.ask(node -> node.account(address)));
        } catch (RuntimeException e) {
            answer.completeExceptionally(e);
        }
    }

    /** A request to a node, compared by identity. */
    private static final class Entry {
        private final long askedAtMillis;
        private final long blockCount;
        private final CompletableFuture<AccountView> answer = new CompletableFuture<>();

        Entry(long askedAtMillis, long blockCount) {
            this.blockCount = blockCount;
            this.askedAtMillis = askedAtMillis;
        }
    }
}
