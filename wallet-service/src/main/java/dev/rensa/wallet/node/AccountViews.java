package dev.rensa.wallet.node;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.node.NodeUnavailableException;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.stream.Gatherers;

/**
 * Accounts as the best node sees them. A thousand requests for one account at the same moment ask the node once.
 * Thread-safe.
 */
@Singleton
public final class AccountViews {

    /** Concurrent node calls per request, enough to hide network latency. */
    private static final int MAX_AT_ONCE = 16;

    private final Nodes nodes;
    private final RecentAnswers<AccountView> recent;

    public AccountViews(Nodes nodes, Clock clock) {
        this.nodes = nodes;
        this.recent =
                new RecentAnswers<>(nodes.trackedBlocks(), clock, address -> nodes.ask(node -> node.account(address)));
    }

    /**
     * The account of a key, at most {@value RecentAnswers#MAX_AGE_MILLIS} ms old. The writer adds the funds that it has
     * reserved since.
     *
     * @throws NodeUnavailableException if no node answers
     */
    public AccountView get(PublicKey account) {
        return recent.get(new Address(nodes.requireNetwork().addressPrefix(), account).toString());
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
}
