package dev.rensa.node.discovery;

import dev.rensa.node.peer.message.PeerAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Resolves names that point to many nodes, such as a Kubernetes headless service. A name that begins with an underscore
 * ({@code _peer._tcp.rensa-headless.default.svc.cluster.local}) is queried for SRV records, which include ports; any
 * other for A and AAAA records, to which the configured port is added.
 */
public final class DnsSource implements CandidateSource {

    /** Maximum number of addresses taken of one name; a longer answer is cut. */
    static final int MAX_ADDRESSES = 1_024;

    private static final Logger LOG = Logger.getLogger(DnsSource.class);

    /** The number of consecutive failures of one name after which they are logged. */
    private static final int LOG_AFTER_FAILURES = 5;

    private record Failing(int times, boolean told) {}

    private final Map<String, Failing> failing = new ConcurrentHashMap<>();
    private final NameResolver resolver;
    private final List<String> names;
    private final int port;

    /**
     * Takes the names to ask for.
     *
     * @param port where nodes listen at the addresses of names without SRV records
     */
    public DnsSource(NameResolver resolver, List<String> names, int port) {
        this.resolver = resolver;
        this.names = List.copyOf(names);
        this.port = port;
        names.forEach(name -> new PeerAddress(name, port));
    }

    @Override
    public String name() {
        return "dns";
    }

    @Override
    public CompletionStage<List<PeerAddress>> find(Predicate<PeerAddress> leaveOut) {
        List<CompletableFuture<List<PeerAddress>>> answers =
                names.stream().map(this::ask).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> {
                    Set<PeerAddress> found = new LinkedHashSet<>();
                    answers.forEach(answer -> found.addAll(answer.join()));
                    found.removeIf(leaveOut);
                    return new ArrayList<>(found);
                });
    }

    private CompletableFuture<List<PeerAddress>> ask(String name) {
        CompletionStage<List<PeerAddress>> answer = name.startsWith("_")
                ? resolver.services(name)
                : resolver.addresses(name)
                        .thenApply(addresses ->
                                addresses.stream().map(this::withPort).toList());
        return answer.thenApply(found -> found.subList(0, Math.min(found.size(), MAX_ADDRESSES)))
                .handle((found, failure) -> {
                    note(name, failure);
                    return failure == null ? found : List.<PeerAddress>of();
                })
                .toCompletableFuture();
    }

    /** Failed lookups are normal while a cluster starts, and the next run retries. A lasting failure is logged once. */
    private void note(String name, @Nullable Throwable failure) {
        if (failure == null) {
            Failing before = failing.remove(name);
            if (before != null && before.told()) {
                LOG.infof("The name %s resolves again", name);
            }
            return;
        }
        LOG.debugf("the name %s was not resolved: %s", name, failure.getMessage());
        failing.merge(name, new Failing(1, false), (before, _) -> {
            boolean tell = before.times() + 1 >= LOG_AFTER_FAILURES;
            if (tell && !before.told()) {
                LOG.warnf(
                        "The name %s (rensa.discovery.dns.names) failed to resolve %d times in a row, so it "
                                + "provides no nodes: %s",
                        name, before.times() + 1, failure.getMessage());
            }
            return new Failing(before.times() + 1, tell);
        });
    }

    private PeerAddress withPort(InetAddress address) {
        return new PeerAddress(PeerAddress.withoutZone(address.getHostAddress()), port);
    }
}
