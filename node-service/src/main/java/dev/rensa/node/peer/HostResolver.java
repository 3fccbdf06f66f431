package dev.rensa.node.peer;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Resolves a host asynchronously. */
public interface HostResolver {

    /** The IPv4 and IPv6 addresses of a name; an empty list or a failed stage if it has none. */
    CompletionStage<List<InetAddress>> addresses(String name);

    /**
     * The same for a name or a literal address, which needs no lookup.
     *
     * @return fails with a {@link java.util.concurrent.TimeoutException} if there is no answer in time
     */
    default CompletionStage<List<InetAddress>> addresses(String host, long timeoutMillis) {
        try {
            return CompletableFuture.completedFuture(List.of(InetAddress.ofLiteral(host)));
        } catch (IllegalArgumentException e) {
            return addresses(host).toCompletableFuture().copy().orTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
        }
    }
}
