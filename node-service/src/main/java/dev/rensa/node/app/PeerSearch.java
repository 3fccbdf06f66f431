package dev.rensa.node.app;

import dev.rensa.node.app.settings.CannotStartException;
import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.node.discovery.AddressBook;
import dev.rensa.node.discovery.CallerAddresses;
import dev.rensa.node.discovery.Candidate;
import dev.rensa.node.discovery.CandidateSource;
import dev.rensa.node.discovery.Discovery;
import dev.rensa.node.discovery.DnsSource;
import dev.rensa.node.discovery.ExchangeSource;
import dev.rensa.node.discovery.MulticastSource;
import dev.rensa.node.discovery.OwnAddresses;
import dev.rensa.node.discovery.ProbePlan;
import dev.rensa.node.discovery.ProbeSource;
import dev.rensa.node.discovery.StaticSource;
import dev.rensa.node.discovery.SystemNameResolver;
import dev.rensa.node.discovery.TransportNetwork;
import dev.rensa.node.peer.HostLookups;
import dev.rensa.node.peer.PeerTransport;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Runs discovery on its own thread, with the configured sources. {@link NodeJobs} requests the periodic search. */
final class PeerSearch implements AutoCloseable {

    /** A node is forgotten after this many missed beacons. */
    private static final int CALLS_UNTIL_FORGOTTEN = 4;

    /**
     * Searches after the start, while other nodes may be starting too. The second does not wait for dials to outdated
     * addresses. The third follows their usual timeout of 3 s.
     */
    private static final long[] EARLY_MILLIS = {0, 1_000, 3_500, 8_000, 15_000};

    private static final long[] SOON_MILLIS = {0, 700, 2_000, 5_000};

    private static final Logger LOG = Logger.getLogger(PeerSearch.class);

    private final PeerTransport transport;
    private final Discovery discovery;
    private final ExchangeSource exchange;
    private final AddressBook book;
    private final CallerAddresses callers;
    private final boolean exchangeEnabled;
    private final List<AutoCloseable> closing = new ArrayList<>();
    private final long intervalMillis;
    private final ScheduledExecutorService schedule = new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().name("rensa-discovery").daemon().factory(),
            // Healing a link during shutdown requests a search that is no longer needed.
            new ThreadPoolExecutor.DiscardPolicy());
    private final FirstPeer firstPeer;
    private final Redial redial;

    /** Whether no peer has sent addresses since this node last had no peer. */
    private final AtomicBoolean joining = new AtomicBoolean(true);

    /** Whether a slow source or a lost link has left an address that no run has dialled yet. */
    private final AtomicBoolean hasLateResult = new AtomicBoolean();

    /** These three belong to the thread of the schedule. */
    private final SearchPauses pauses;

    private @Nullable Future<?> next;
    private boolean repeat;

    /** Whether searches may run. Tests set it to search without the schedule of {@link #begin}. */
    volatile boolean active;

    PeerSearch(
            NodeConfig config,
            PeerTransport transport,
            AddressBook book,
            BlockHash network,
            InstantSource clock,
            RandomGenerator random,
            Vertx vertx,
            HostLookups names,
            List<CandidateSource> members) {
        OwnAddresses own = new OwnAddresses(config.peer().host(), transport::listenPort, clock);
        this.exchangeEnabled = config.discovery().exchangeEnabled();
        this.exchange = new ExchangeSource(clock, own);
        this.book = book;
        this.callers = new CallerAddresses(new TransportNetwork(transport), book, clock);
        this.transport = transport;
        this.intervalMillis = config.discovery().interval().toMillis();
        try {
            this.discovery = new Discovery(
                    Stream.concat(
                                    members.stream(),
                                    sources(config, transport, own, network, clock, vertx, names).stream())
                            .toList(),
                    new TransportNetwork(transport),
                    book,
                    clock,
                    random,
                    intervalMillis,
                    schedule);
        } catch (IllegalArgumentException e) {
            throw new CannotStartException("The discovery settings (rensa.discovery) are invalid: " + e.getMessage());
        }
        this.pauses = new SearchPauses(intervalMillis);
        this.firstPeer = new FirstPeer(
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), this::isConnected, discovery::candidates);
        this.redial = new Redial(transport, schedule, lost -> {
            discovery.retry(lost);
            dialKnown();
        });
        discovery.onLateResult(this::dialKnown);
    }

    /** Dials the addresses that are due, without asking the sources. */
    private void dialKnown() {
        if (!hasLateResult.getAndSet(true)) {
            schedule.execute(this::dialLateResults);
        }
    }

    private List<CandidateSource> sources(
            NodeConfig config,
            PeerTransport transport,
            OwnAddresses own,
            BlockHash network,
            InstantSource clock,
            Vertx vertx,
            HostLookups names) {
        NodeConfig.Discovery settings = config.discovery();
        List<CandidateSource> sources = new ArrayList<>();
        settings.staticPeers()
                .ifPresent(peers -> sources.add(new StaticSource(peers.stream()
                        .map(text -> PeerAddress.parse(text.strip()))
                        .toList())));
        settings.dns()
                .names()
                .ifPresent(wanted -> sources.add(new DnsSource(
                        new SystemNameResolver(names, settings.dns().server().map(PeerAddress::parse)),
                        wanted,
                        config.peer().port())));
        if (settings.probe().hosts().isPresent()) {
            ProbePlan plan = ProbePlan.parse(
                    settings.probe().hosts().get(),
                    settings.probe()
                            .ports()
                            .orElseGet(
                                    () -> List.of(Integer.toString(config.peer().port()))));
            ProbeSource probe = new ProbeSource(vertx, names, plan, own);
            closing.add(probe);
            sources.add(probe);
        }
        if (settings.multicast().enabled()) {
            MulticastSource multicast = new MulticastSource(
                    network,
                    transport.nodeKey(),
                    transport::listenPort,
                    settings.multicast().port(),
                    settings.multicast().networkInterface(),
                    clock,
                    CALLS_UNTIL_FORGOTTEN * settings.interval().toMillis());
            closing.add(multicast);
            sources.add(multicast);
        }
        if (exchangeEnabled) {
            sources.add(exchange);
        }
        return sources;
    }

    /** Searches immediately, and a few more times while other nodes may be starting. */
    void begin() {
        active = true;
        for (long millis : EARLY_MILLIS) {
            var _ = schedule.schedule(this::run, millis, TimeUnit.MILLISECONDS);
        }
    }

    /** Begins a search unless one is in progress, and completes when that is decided. */
    CompletionStage<Void> searchNow() {
        return CompletableFuture.runAsync(this::run, schedule);
    }

    /** Searches once. Does nothing before the start, during another search or after shutdown. */
    private void run() {
        start(() -> {
            if (exchangeEnabled) {
                callers.check();
            }
            return discovery.run();
        });
    }

    /** During another search this does nothing, and {@link #searched} calls it again. */
    private void dialLateResults() {
        if (!discovery.isRunning() && hasLateResult.getAndSet(false)) {
            start(discovery::dialFound);
        }
    }

    private void start(Supplier<CompletionStage<Void>> search) {
        try {
            if (active) {
                var _ = search.get().thenRunAsync(this::searched, schedule);
            }
        } catch (RuntimeException e) {
            LOG.error("Peer discovery failed; the next run is in " + intervalMillis + " ms", e);
        }
    }

    /**
     * A node without a peer does not wait for the interval: others that start at the same time may answer in a moment.
     */
    private void searched() {
        if (discovery.isRunning()) {
            return;
        }
        if (discovery.isComplete()) {
            firstPeer.searched();
        }
        if (hasLateResult.get()) {
            dialLateResults();
        } else if (repeat) {
            runOrRepeat();
        } else if (isConnected()) {
            pauses.reset();
        } else if (next == null || next.isDone()) {
            joining.set(true);
            next = schedule.schedule(this::run, pauses.next(), TimeUnit.MILLISECONDS);
        }
    }

    /** Searches now, or after the search that is in progress. */
    private void runOrRepeat() {
        repeat = discovery.isRunning();
        run();
    }

    private boolean isConnected() {
        return !transport.links().isEmpty();
    }

    /** Whether the node has started recently, knows of others and has not reached any yet. From any thread. */
    boolean awaitsFirstPeer() {
        return firstPeer.isAwaited();
    }

    /**
     * Searches at once, and again a little later: links of both sides may be healed one after another, and a search may
     * be in progress that found them cut.
     */
    void soon() {
        for (long millis : SOON_MILLIS) {
            var _ = schedule.schedule(this::run, millis, TimeUnit.MILLISECONDS);
        }
    }

    /** The list of members or the validators have changed. */
    void permissionsChanged() {
        discovery.retryUnpermitted();
        soon();
    }

    void linkEnded(PeerInfo peer, Rejection why) {
        redial.linkEnded(peer, why);
    }

    List<Candidate> candidates() {
        return discovery.candidates();
    }

    Map<NodeKey, List<String>> sourcesOfPeers() {
        return discovery.sourcesOfPeers();
    }

    /** A node that joins dials the first addresses at once. Later ones wait, so peers cannot cause constant searches. */
    void learned(PeerInfo by, List<PeerAddress> addresses) {
        if (exchangeEnabled) {
            exchange.learned(by, addresses);
            if (!addresses.isEmpty() && joining.getAndSet(false)) {
                schedule.execute(this::runOrRepeat);
            }
        }
    }

    @Override
    public void close() {
        active = false;
        schedule.shutdownNow();
        book.save();
        for (AutoCloseable each : closing) {
            try {
                each.close();
            } catch (Exception e) {
                LOG.debug("could not close an address source", e);
            }
        }
    }
}
