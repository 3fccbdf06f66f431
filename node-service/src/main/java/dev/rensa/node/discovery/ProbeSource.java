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
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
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

    /** Consecutive addresses that form a batch: about the pod range of one machine. */
    private static final int BATCH_SIZE = 256;

    /**
     * On a bridge, each unused address fills an entry of Linux's ARP table for 3 s. All containers of a machine share
     * 1,024 entries, so four nodes that probed their whole range at once would leave none for real connections.
     */
    static final int MAX_IN_FLIGHT_PER_BATCH = 32;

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
        return findEach(leaveOut, open::add).thenApply(_ -> List.copyOf(open));
    }

    @Override
    public CompletionStage<Void> findEach(Predicate<PeerAddress> leaveOut, Consumer<PeerAddress> found) {
        Multi<List<PeerAddress>> batches = Multi.createFrom().iterable(() -> batches(leaveOut));
        return ParallelTasks.run(batches, MAX_IN_FLIGHT / MAX_IN_FLIGHT_PER_BATCH, batch -> probe(batch, found));
    }

    private CompletionStage<Void> probe(List<PeerAddress> batch, Consumer<PeerAddress> found) {
        return ParallelTasks.run(
                Multi.createFrom().iterable(batch),
                MAX_IN_FLIGHT_PER_BATCH,
                address -> answers(address).thenAccept(answered -> {
                    if (answered) {
                        found.accept(address);
                    }
                }));
    }

    private Iterator<List<PeerAddress>> batches(Predicate<PeerAddress> leaveOut) {
        Stream<PeerAddress> every =
                plan.hosts().stream().flatMap(host -> plan.ports().stream().map(port -> new PeerAddress(host, port)));
        return every.filter(isSelf.or(leaveOut).negate())
                .gather(Gatherers.windowFixed(BATCH_SIZE))
                .iterator();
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
