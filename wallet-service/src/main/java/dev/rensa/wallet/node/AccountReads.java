package dev.rensa.wallet.node;

import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.service.batch.SharedReads;
import dev.rensa.service.node.NodeCalls;
import dev.rensa.service.node.NodeUnavailableException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reads one kind of view of accounts from a node, with one call for concurrent requests. A call costs both sides far
 * more than one more account in it. Thread-safe.
 */
final class AccountReads<T> {

    private final NodeCalls calls;
    private final Function<String, T> one;
    private final Function<String, List<T>> several;
    private final Function<T, String> addressOf;
    private final SharedReads<String, T> shared;

    /**
     * Sends nothing yet.
     *
     * @param one reads one address
     * @param several reads addresses that are separated by commas
     */
    AccountReads(
            NodeCalls calls,
            Function<String, T> one,
            Function<String, List<T>> several,
            Function<T, String> addressOf) {
        this.calls = calls;
        this.one = one;
        this.several = several;
        this.addressOf = addressOf;
        this.shared = new SharedReads<>(NodeParameters.MAX_ADDRESSES, this::readAll);
    }

    /**
     * Empty if the node has refused the call or left the account out. The caller then asks alone, so that a refusal
     * reaches only the request that caused it.
     *
     * @throws NodeUnavailableException if the node does not answer
     */
    Optional<T> read(String address) {
        return await(shared, address);
    }

    static <V> Optional<V> await(SharedReads<String, V> shared, String key) {
        try {
            return shared.read(key);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeUnavailableException("interrupted while waiting for a node", e);
        }
    }

    Map<String, T> readAll(List<String> addresses) {
        return calls.attempt(() -> ask(addresses)).orElse(Map.of());
    }

    private Map<String, T> ask(List<String> addresses) {
        return addresses.size() == 1
                ? Map.of(addresses.getFirst(), one.apply(addresses.getFirst()))
                : several.apply(String.join(",", addresses)).stream()
                        .collect(Collectors.toMap(addressOf, view -> view));
    }
}
