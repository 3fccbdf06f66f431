package dev.rensa.node.peer;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.link.LinkRule;
import dev.rensa.node.peer.link.PeerEvents;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.LocalTip;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.node.peer.tls.PeerTls;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Vertx;
import io.vertx.core.impl.VertxInternal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A node with only a transport. It listens on loopback and records its events. */
public final class PeerNode implements PeerEvents, AutoCloseable {

    public static final BlockHash NETWORK = BlockHash.fromHex("11".repeat(32));
    public static final String AGENT = "rensa-test/1 rules/1";
    public static final int MAX_BLOCK_BYTES = 4 << 20;
    public static final PeerLimits LIMITS = TestLimits.withBudgets(
            TestLimits.withTimes(PeerLimits.DEFAULT.withPeers(8, 6, 8), TestLimits.NEVER, 15_000, TestLimits.NEVER),
            16,
            1 << 20,
            64L << 20,
            64L << 20,
            1_000_000);

    /** A recorded call of {@link PeerEvents}. */
    public sealed interface Event {
        record Connected(PeerLink link) implements Event {}

        record Received(PeerLink link, Message message) implements Event {}

        record Disconnected(PeerLink link, Rejection rejection) implements Event {}
    }

    final NodeIdentity identity;
    public final PeerTransport transport;
    final Set<NodeKey> ruledOut = ConcurrentHashMap.newKeySet();
    public final Set<NodeKey> reserved = ConcurrentHashMap.newKeySet();
    final ExecutorService writer = Executors.newSingleThreadExecutor();
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

    /** This node's clock minus the machine's. */
    volatile long skewMillis;

    private volatile LongSupplier nanoTime = System::nanoTime;
    private final EventLoopGroup eventLoops;
    private final long checkMillis;

    private PeerNode(Vertx vertx, PeerTransportConfig config, NodeIdentity identity, HostResolver names) {
        this.identity = identity;
        this.eventLoops = ((VertxInternal) vertx).getEventLoopGroup();
        this.checkMillis = Heartbeat.checkMillis(config.limits());
        LocalTip tip = new LocalTip(7, BlockHash.fromHex("22".repeat(32)), new Work(BigInteger.TEN));
        LinkRule rule = new LinkRule() {
            @Override
            public Optional<Rejection> judge(NodeKey key) {
                return ruledOut.contains(key)
                        ? Optional.of(new Rejection(RejectionReason.CUT_BY_LAB, "the test says so"))
                        : Optional.empty();
            }

            @Override
            public Set<NodeKey> reserved() {
                return reserved;
            }
        };
        InstantSource clock = () -> Instant.now().plusMillis(skewMillis);
        this.transport = new PeerTransport(
                vertx, config, identity, () -> tip, clock, () -> nanoTime.getAsLong(), names, rule, this, writer);
    }

    /** Starts a node of the test network whose private key is the given number. */
    public static PeerNode start(Vertx vertx, int key) {
        return start(vertx, key, NETWORK, LIMITS, Set.of());
    }

    /** Starts any node. */
    public static PeerNode start(Vertx vertx, int key, BlockHash network, PeerLimits limits, Set<NodeKey> allowed) {
        return start(vertx, key, network, limits, allowed, Optional.empty());
    }

    /** Starts a node of the test network at a literal address of this machine. */
    public static PeerNode startAt(Vertx vertx, int key, String host, int port) {
        return start(vertx, key, NETWORK, LIMITS, Set.of(), Optional.empty(), new Place(host, port, new HostLookups()));
    }

    /** Starts a node of the test network that asks the given resolver for names. */
    public static PeerNode startAsking(Vertx vertx, int key, HostResolver names) {
        return start(vertx, key, NETWORK, LIMITS, Set.of(), Optional.empty(), new Place("127.0.0.1", 0, names));
    }

    public static PeerNode start(
            Vertx vertx, int key, BlockHash network, PeerLimits limits, Set<NodeKey> allowed, Optional<PeerTls> tls) {
        return start(vertx, key, network, limits, allowed, tls, new Place("127.0.0.1", 0, new HostLookups()));
    }

    private static PeerNode start(
            Vertx vertx,
            int key,
            BlockHash network,
            PeerLimits limits,
            Set<NodeKey> allowed,
            Optional<PeerTls> tls,
            Place place) {
        return start(vertx, key, network, Optional.empty(), limits, allowed, tls, place);
    }

    /** Starts a node of a group in the test network, which admits nodes without a group. */
    static PeerNode startAdmitting(Vertx vertx, int key, String group) {
        BlockHash network = PeerGroup.identify(NETWORK, Optional.of(group));
        Place place = new Place("127.0.0.1", 0, new HostLookups());
        return start(vertx, key, network, Optional.of(NETWORK), LIMITS, Set.of(), Optional.empty(), place);
    }

    private static PeerNode start(
            Vertx vertx,
            int key,
            BlockHash network,
            Optional<BlockHash> ungrouped,
            PeerLimits limits,
            Set<NodeKey> allowed,
            Optional<PeerTls> tls,
            Place place) {
        PeerTransportConfig config = new PeerTransportConfig(
                network,
                ungrouped,
                place.host(),
                place.port(),
                Optional.empty(),
                "node-" + key,
                AGENT,
                allowed,
                MAX_BLOCK_BYTES,
                tls,
                limits);
        PeerNode node = new PeerNode(vertx, config, identity(key), place.names());
        node.transport.start().toCompletableFuture().join();
        return node;
    }

    /** A node's listening address and name resolver. */
    private record Place(String host, int port, HostResolver names) {}

    public static NodeIdentity identity(int key) {
        byte[] secret = new byte[32];
        secret[30] = (byte) (key >>> 8);
        secret[31] = (byte) key;
        return NodeIdentity.of(PrivateKey.of(secret));
    }

    public PeerTransport transport() {
        return transport;
    }

    public NodeKey key() {
        return identity.nodeKey();
    }

    public PeerAddress address() {
        return new PeerAddress("127.0.0.1", transport.listenPort());
    }

    public DialOutcome dial(PeerNode other) {
        return dial(other.address());
    }

    public DialOutcome dial(PeerAddress address) {
        return transport
                .dial(address)
                .toCompletableFuture()
                .orTimeout(Patience.SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** From now on, a peer becomes silent or slow only through {@link #pass}. */
    public void stopClock() {
        long now = nanoTime.getAsLong();
        nanoTime = () -> now;
    }

    /** Moves the stopped clock, and returns when every connection has checked its peer. */
    public void pass(long millis) {
        long then = nanoTime.getAsLong() + TimeUnit.MILLISECONDS.toNanos(millis);
        awaitChecks();
        nanoTime = () -> then;
        awaitChecks();
    }

    /** An event loop ends its present task first, and runs its timers in the order in which they are due. */
    private void awaitChecks() {
        for (EventExecutor loop : eventLoops) {
            var _ = loop.schedule(() -> {}, checkMillis, TimeUnit.MILLISECONDS).syncUninterruptibly();
        }
    }

    /** The next event of any kind. */
    public Event next() throws InterruptedException {
        Event event = events.poll(Patience.SECONDS, TimeUnit.SECONDS);
        if (event == null) {
            throw new AssertionError("nothing was told within " + Patience.SECONDS + " s");
        }
        return event;
    }

    public PeerLink nextConnected() throws InterruptedException {
        return ((Event.Connected) next()).link();
    }

    public Message nextMessage() throws InterruptedException {
        return ((Event.Received) next()).message();
    }

    public Rejection nextDisconnected() throws InterruptedException {
        return ((Event.Disconnected) next()).rejection();
    }

    public int untold() {
        return events.size();
    }

    @Override
    public void connected(PeerLink link) {
        events.add(new Event.Connected(link));
    }

    @Override
    public void received(PeerLink link, Message message) {
        events.add(new Event.Received(link, message));
    }

    @Override
    public void disconnected(PeerLink link, Rejection rejection) {
        events.add(new Event.Disconnected(link, rejection));
    }

    @Override
    public void close() {
        transport.close();
        writer.shutdownNow();
    }
}
