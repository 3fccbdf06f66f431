package dev.rensa.node.discovery;

import dev.rensa.node.peer.HostResolver;
import dev.rensa.node.peer.message.PeerAddress;
import io.smallrye.mutiny.Multi;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Probes every host and port of a plan in parallel. An address that accepts a TCP connection becomes a candidate. The
 * probe sends no data; the handshake of the following dial shows whether a node listens there.
 */
public final class ProbeSource implements CandidateSource, AutoCloseable {

    /** How long one probe may take, in milliseconds. */
    public static final int PROBE_MILLIS = 1_000;

    /** How long a host's name may take to be resolved, in milliseconds. */
    static final int NAME_MILLIS = 3_000;

    /** Concurrent probes, few enough for a small machine's network stack and its neighbours. */
    static final int MAX_IN_FLIGHT = 256;

    private final HostResolver names;
    private final ProbePlan plan;
    private final Predicate<PeerAddress> isSelf;
    private final NetClient client;

    /**
     * Prepares the probes.
     *
     * @param names asked for the addresses of hosts that the plan names
     * @param isSelf addresses at which this node itself listens, which are not probed
     */
    public ProbeSource(Vertx vertx, HostResolver names, ProbePlan plan, Predicate<PeerAddress> isSelf) {
        this.names = names;
        this.plan = plan;
        this.isSelf = isSelf;
        this.client = vertx.createNetClient(new NetClientOptions().setConnectTimeout(PROBE_MILLIS));
    }

    @Override
    public String name() {
        return "probe";
    }

    @Override
    public CompletionStage<List<PeerAddress>> find(Predicate<PeerAddress> leaveOut) {
        Queue<PeerAddress> open = new ConcurrentLinkedQueue<>();
        Multi<PeerAddress> targets = Multi.createFrom().iterable(() -> targets(leaveOut));
        return ParallelTasks.run(
                        targets,
                        MAX_IN_FLIGHT,
                        address -> answers(address).thenAccept(answered -> {
                            if (answered) {
                                open.add(address);
                            }
                        }))
                .thenApply(_ -> List.copyOf(open));
    }

    private Iterator<PeerAddress> targets(Predicate<PeerAddress> leaveOut) {
        Stream<PeerAddress> every =
                plan.hosts().stream().flatMap(host -> plan.ports().stream().map(port -> new PeerAddress(host, port)));
        return every.filter(isSelf.or(leaveOut).negate()).iterator();
    }

    private CompletionStage<Boolean> answers(PeerAddress address) {
        return names.addresses(address.host(), NAME_MILLIS)
                .exceptionally(_ -> List.of())
                .thenCompose(found -> found.isEmpty()
                        ? CompletableFuture.completedStage(false)
                        : answers(new InetSocketAddress(found.getFirst(), address.port())));
    }

    private CompletionStage<Boolean> answers(InetSocketAddress place) {
        return client.connect(SocketAddress.inetSocketAddress(place))
                .map(socket -> {
                    socket.close();
                    return true;
                })
                .otherwise(false)
                .toCompletionStage();
    }

    @Override
    public void close() {
        client.close();
    }
}
