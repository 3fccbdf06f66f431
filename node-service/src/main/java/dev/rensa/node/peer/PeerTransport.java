package dev.rensa.node.peer;

import dev.rensa.host.HostAddresses;
import dev.rensa.node.peer.link.LinkRule;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.LocalTip;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.peer.tls.TlsFailures;
import dev.rensa.node.peer.tls.TlsSessions;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.limit.RateLimitedLog;
import dev.rensa.service.listen.BoundHost;
import dev.rensa.service.listen.ListeningPort;
import dev.rensa.service.tls.PemFiles;
import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Manages TCP connections to other nodes. It listens, dials, performs handshakes, and keeps one link per node key. It
 * decodes messages on its own threads and delivers them to {@link PeerEvents} on the writer. A link's responses,
 * announcements and requests are each delivered in order, but there is no order between these kinds.
 *
 * <p>A host name is resolved at every dial, away from the event loops. The JVM's resolver remembers an answer for as
 * long as {@code networkaddress.cache.ttl} and {@code networkaddress.cache.negative.ttl} say.
 *
 * <p>Thread-safe.
 */
public final class PeerTransport implements AutoCloseable {

    /** How long {@link #close()} waits for goodbyes to be taken. */
    public static final long CLOSE_MILLIS = 2_000;

    private static final Logger LOG = Logger.getLogger(PeerTransport.class);
    private static final int BACKLOG = 128;

    /** Limits log lines about unauthenticated and misbehaving peers. */
    private static final int LINES_PER_MINUTE = 6;

    private final Vertx vertx;
    private final PeerTransportConfig config;
    private final NodeKey ownKey;
    private final HostResolver names;
    private final LinkTable links;
    private final BanList bans;
    private final ConnectionScope scope;
    private final ExecutorService decoders;
    private final TlsSessions tls;
    private final ListeningPort listening;
    private final NetClient client;

    /** As the other constructor, for a node that allows every peer. */
    public PeerTransport(
            Vertx vertx,
            PeerTransportConfig config,
            NodeIdentity identity,
            Supplier<LocalTip> tip,
            InstantSource clock,
            PeerEvents events,
            Executor writer) {
        this(
                vertx,
                config,
                identity,
                tip,
                clock,
                System::nanoTime,
                new HostLookups(),
                LinkRule.ALLOW_ALL,
                events,
                writer);
    }

    /**
     * Creates the transport without opening connections.
     *
     * @param tip our canonical tip, asked at every handshake from any thread
     * @param nanoTime a clock that never goes back, by which a peer is silent or too slow
     * @param names asked for the addresses of every host that is dialled by name
     * @param rule asked about each node whose key is proved
     * @param events called on {@code writer}
     * @param writer runs tasks one after another, in order
     */
    public PeerTransport(
            Vertx vertx,
            PeerTransportConfig config,
            NodeIdentity identity,
            Supplier<LocalTip> tip,
            InstantSource clock,
            LongSupplier nanoTime,
            HostResolver names,
            LinkRule rule,
            PeerEvents events,
            Executor writer) {
        this.vertx = vertx;
        this.config = config;
        this.ownKey = identity.nodeKey();
        this.names = names;
        this.bans = new BanList(clock, config.limits().banMillis());
        this.links = new LinkTable(ownKey, config.limits(), bans, rule, events, writer);
        this.decoders = Executors.newFixedThreadPool(
                Math.max(2, Runtime.getRuntime().availableProcessors()),
                Thread.ofPlatform().name("rensa-peer-decoder-", 0).daemon().factory());
        RateLimitedLog log = new RateLimitedLog(LOG, LINES_PER_MINUTE);
        this.scope = new ConnectionScope(
                vertx,
                config,
                identity,
                tip,
                this::listenPort,
                clock,
                nanoTime,
                links,
                bans,
                events,
                decoders,
                new ReceiveBudget(config.limits().receiveBytes()),
                new SendBudget(config.limits().sendBytes()),
                new Traffic(),
                log);
        this.tls = new TlsSessions(config.tls(), config.limits().handshakeTimeoutMillis());
        this.listening = new ListeningPort(
                "rensa.peer.host=" + config.bindHost(),
                config.bindPort(),
                new BoundHost(config.bindHost())::addresses,
                HostAddresses::has,
                this::listen);
        this.client = vertx.createNetClient(clientOptions());
    }

    private Future<ListeningPort.OpenServer> listen(InetSocketAddress address) {
        NetServer server = vertx.createNetServer(new NetServerOptions()
                .setAcceptBacklog(BACKLOG)
                .setTcpKeepAlive(true)
                .setTcpNoDelay(true));
        return server.connectHandler(this::accept)
                .exceptionHandler(e -> LOG.debug("a connection failed before it was open", e))
                .listen(address.getPort(), address.getAddress().getHostAddress())
                .onFailure(_ -> server.close())
                .map(_ -> new ListeningPort.OpenServer(server.actualPort(), server::close));
    }

    private NetClientOptions clientOptions() {
        NetClientOptions options =
                new NetClientOptions().setConnectTimeout(config.limits().connectTimeoutMillis());
        options.setTcpKeepAlive(true).setTcpNoDelay(true);
        return options;
    }

    /** Listens. It fails if another process has the port, but not for a missing address. Not for an event loop. */
    public CompletionStage<Void> start() {
        return listening
                .refresh()
                .map(CompletableFuture::<Void>failedFuture)
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    /** Follows renewed certificates and changed addresses. Not for an event loop. */
    public void refresh() {
        tls.renew();
        listening.refresh();
    }

    public ListeningPort listening() {
        return listening;
    }

    /** The certificates in use; empty without an authority. */
    public Optional<PemFiles> certificates() {
        return tls.certificates();
    }

    /** The port that peers can dial; 0 until the system has chosen one. */
    public int listenPort() {
        return listening.port();
    }

    public NodeKey nodeKey() {
        return ownKey;
    }

    /** Links that are open, in no order. */
    public List<PeerLink> links() {
        return List.copyOf(links.open());
    }

    /** The open links with their statistics. */
    public List<PeerStatus> peers() {
        return links.open().stream().map(PeerConnection::status).toList();
    }

    /** Bytes of long messages of all peers that are on their way or in flight. */
    public long receivingBytes() {
        return scope.receiveBudget().usedBytes();
    }

    /** Peers whose reading is paused because the shared receive budget is used up. */
    public int waitingForRoom() {
        return scope.receiveBudget().waiting();
    }

    /** The traffic of all links since the start. */
    public Traffic traffic() {
        return scope.traffic();
    }

    /** Bytes that wait to be sent to all peers. */
    public long sendingBytes() {
        return scope.sendBudget().usedBytes();
    }

    /** The limit on connections. */
    public int maxPeers() {
        return config.limits().maxPeers();
    }

    /** How many more nodes may be dialled. */
    public int freePlaces() {
        return links.freePlaces();
    }

    public boolean isReserved(NodeKey key) {
        return links.isReserved(key);
    }

    /** The nodes that have a reserved place and no link. */
    public Set<NodeKey> missing() {
        return links.missing();
    }

    /** The reason not to dial now, if all outbound slots are in use. */
    public Optional<Rejection> noPlace() {
        return links.checkDialing();
    }

    /**
     * Connects and performs the handshake. The name lookup, each connection and each handshake have a timeout. A
     * failure is returned as a value, not thrown.
     */
    public CompletionStage<DialOutcome> dial(PeerAddress address) {
        Optional<Rejection> refusal = links.checkDialing();
        return refusal.isPresent()
                ? CompletableFuture.completedFuture(refused(refusal.get()))
                : dial(address, ConnectionPurpose.DIALED);
    }

    /**
     * Connects, identifies the node, and closes: the outcome is a refusal that holds the node's key, and the reason
     * {@code too-many-peers} where that node could be a peer. A node with a reserved place stays connected.
     */
    public CompletionStage<DialOutcome> feel(PeerAddress address) {
        return dial(address, ConnectionPurpose.FEELER);
    }

    private record Dial(
            PeerAddress address,
            InetSocketAddress place,
            ConnectionPurpose purpose,
            CompletableFuture<DialOutcome> outcome) {}

    private CompletionStage<DialOutcome> dial(PeerAddress address, ConnectionPurpose purpose) {
        CompletableFuture<DialOutcome> outcome = new CompletableFuture<>();
        names.addresses(address.host(), config.limits().connectTimeoutMillis()).whenComplete((found, failure) -> {
            if (failure != null || found.isEmpty()) {
                outcome.complete(refused(unresolved(address, failure)));
            } else {
                new NameDial(found, host -> dialAt(host, address, purpose))
                        .run()
                        .thenAccept(outcome::complete);
            }
        });
        return outcome;
    }

    private CompletionStage<DialOutcome> dialAt(InetAddress host, PeerAddress address, ConnectionPurpose purpose) {
        Dial dial = new Dial(address, new InetSocketAddress(host, address.port()), purpose, new CompletableFuture<>());
        connect(dial);
        return dial.outcome();
    }

    private Rejection unresolved(PeerAddress address, @Nullable Throwable failure) {
        if (failure instanceof TimeoutException) {
            String why = "the name " + address.host() + " was not resolved within "
                    + config.limits().connectTimeoutMillis() + " ms: the name servers of this machine do not answer";
            scope.log().warn(() -> "cannot connect to " + address + ": " + why);
            return new Rejection(RejectionReason.TIMED_OUT, why);
        }
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return new Rejection(
                RejectionReason.UNREACHABLE,
                "the name " + address.host() + " was not resolved" + (cause == null ? "" : ": " + cause.getMessage()));
    }

    private void connect(Dial dial) {
        // From another thread the socket could close before it has a close handler, and the dial would never end.
        vertx.runOnContext(_ -> client.connect(SocketAddress.inetSocketAddress(dial.place()))
                .onSuccess(socket -> greet(socket, dial))
                .onFailure(e -> dial.outcome().complete(unreachable(dial.address(), e))));
    }

    private void greet(NetSocket socket, Dial dial) {
        long openedNanos = System.nanoTime();
        secure(socket, true)
                .onSuccess(binding -> {
                    PeerConnection connection =
                            new PeerConnection(scope, socket, vertx.getOrCreateContext(), dial.purpose(), binding);
                    connection.outcome().thenAccept(dial.outcome()::complete);
                    connection.start(millisSince(openedNanos));
                })
                .onFailure(e -> dial.outcome().complete(refused(tlsFailed(socket, e))));
    }

    /** Begins TLS, and returns the channel binding. */
    private Future<byte[]> secure(NetSocket socket, boolean dialed) {
        socket.exceptionHandler(e -> LOG.debug("a connection failed before the handshake", e));
        return tls.begin(socket, dialed);
    }

    /** Port probes and slow peers also end here, and are not logged. */
    private Rejection tlsFailed(NetSocket socket, Throwable failure) {
        Rejection rejection = TlsFailures.explain(failure);
        if (rejection.reason() == RejectionReason.TLS_FAILED) {
            scope.log().warn(() -> "TLS with " + ConnectionScope.addressOf(socket) + " failed: " + rejection);
        }
        socket.close();
        return rejection;
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private static DialOutcome refused(Rejection rejection) {
        return new DialOutcome.Refused(rejection, Optional.empty());
    }

    private static DialOutcome unreachable(PeerAddress address, Throwable cause) {
        if (cause instanceof ConnectTimeoutException) {
            return refused(new Rejection(RejectionReason.TIMED_OUT, "no response from " + address));
        }
        String why = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return refused(new Rejection(RejectionReason.UNREACHABLE, "cannot connect to " + address + ": " + why));
    }

    private void accept(NetSocket socket) {
        String host = ConnectionScope.addressOf(socket).host();
        if (!bans.mayCome(host) || !links.beginHandshake(host)) {
            // Send no goodbye during a flood, to save the traffic.
            socket.close();
            return;
        }
        long openedNanos = System.nanoTime();
        secure(socket, false)
                .onSuccess(binding -> {
                    PeerConnection connection = new PeerConnection(
                            scope, socket, vertx.getOrCreateContext(), ConnectionPurpose.ACCEPTED, binding);
                    connection.outcome().thenRun(() -> links.endHandshake(host));
                    connection.start(millisSince(openedNanos));
                })
                .onFailure(e -> {
                    links.endHandshake(host);
                    if (tlsFailed(socket, e).reason() == RejectionReason.TLS_FAILED) {
                        bans.badHandshake(host);
                    }
                });
    }

    /**
     * Says goodbye to every peer and closes all connections, in little more than {@link #CLOSE_MILLIS} at most. Not to
     * be called on an event loop. Idempotent.
     */
    @Override
    public void close() {
        links.close();
        Rejection rejection = new Rejection(RejectionReason.SHUTTING_DOWN, "this node is shutting down");
        List<PeerConnection> open = List.copyOf(links.all());
        open.forEach(link -> link.disconnect(rejection));
        CompletableFuture<?>[] ended = open.stream().map(PeerConnection::ended).toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(ended).get(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            LOG.debug("some connections did not close in time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        open.forEach(link -> links.remove(link, rejection));
        // Close them last, because that cuts their connections and would drop the goodbyes.
        listening.close();
        client.close();
        decoders.shutdownNow();
    }
}
