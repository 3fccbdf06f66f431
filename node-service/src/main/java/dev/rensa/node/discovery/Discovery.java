package dev.rensa.node.discovery;

import dev.rensa.node.peer.AddressGroups;
import dev.rensa.node.peer.DialOutcome;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import io.smallrye.mutiny.Multi;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Looks for nodes and dials those that are not connected. It records for each address why it is or is not connected.
 *
 * <p>Thread-safe.
 */
public final class Discovery {

    /** Dials at a time. */
    static final int MAX_DIALS_IN_FLIGHT = 16;

    /** Dials of one run; the next one continues. */
    static final int MAX_DIALS_PER_RUN = 512;

    /** Further addresses of connected nodes that are asked again in one run. */
    static final int MAX_FURTHER_PER_RUN = 8;

    /** Addresses at which one run looks for missing nodes while all slots are in use. */
    static final int MAX_SOUGHT_PER_RUN = 32;

    /** The number of addresses from before the restart that are dialled first. */
    static final int ANCHORS = 2;

    /** How long an address whose node proved its key need not be probed again. */
    static final long PROVED_MILLIS = 3_600_000;

    /** How long a run waits for its sources. Later results are left to {@link #dialFound}. */
    static final long SOURCE_TIMEOUT_MILLIS = 3_000;

    private static final Logger LOG = Logger.getLogger(Discovery.class);

    private final List<CandidateSource> sources;
    private final Network network;
    private final AddressBook book;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Executor ending;
    private final DialOrder order;
    private final CandidateTable table;
    private final AtomicInteger dialsInFlight = new AtomicInteger();
    private volatile boolean complete;

    /** Whether a run still waits for its sources, and will therefore dial what they report now. */
    private volatile boolean waiting;

    private volatile Runnable onLateResult = () -> {};

    /** Nodes that were dialled at an address from peers or the book. It may be that of a relay, which can starve a link. */
    private final Set<NodeKey> doubtful = ConcurrentHashMap.newKeySet();

    /** Identifies the run that admits no other one. */
    private final AtomicReference<@Nullable Object> running = new AtomicReference<>();

    /** Completes when the dials of all runs that have admitted another one are over. */
    private volatile CompletionStage<Void> earlierDials = CompletableFuture.completedFuture(null);

    /** The last search of each source. A running search is not started again. Accessed only at the start of a run. */
    private final Map<CandidateSource, CompletableFuture<Void>> searches = new HashMap<>();

    /** The transport's connections, and the means to open more. */
    public interface Network {

        /** Connects; the stage must not fail. */
        CompletionStage<DialOutcome> dial(PeerAddress address);

        /** Identifies the node at an address, and stays connected only if it is {@link #missing}; must not fail. */
        CompletionStage<DialOutcome> feel(PeerAddress address);

        /** Links that are open. */
        List<PeerLink> links();

        /** The nodes that have a reserved place and no link. */
        Set<NodeKey> missing();

        boolean isReserved(NodeKey key);

        /** How many more nodes may be dialled. */
        int freePlaces();

        /** The reason not to dial now, if all outbound slots are in use. */
        Optional<Rejection> noPlace();
    }

    /**
     * Creates an instance; nothing happens before {@link #run()}.
     *
     * @param sources those that are switched on
     * @param book where addresses are kept that proved to be nodes'
     * @param random decides between addresses that are equally good
     * @param intervalMillis how often it will be run, from which the pauses after refusals are derived
     * @param ending runs the last step of a run, which writes the book and must not block an event loop
     */
    public Discovery(
            List<CandidateSource> sources,
            Network network,
            AddressBook book,
            InstantSource clock,
            RandomGenerator random,
            long intervalMillis,
            Executor ending) {
        this.sources = Stream.concat(sources.stream(), Stream.of(book)).toList();
        this.network = network;
        this.book = book;
        this.clock = clock;
        this.random = random;
        this.ending = ending;
        this.order = new DialOrder(random);
        this.table = new CandidateTable(intervalMillis, random);
    }

    /**
     * Asks every source and dials what is due. It waits {@link #SOURCE_TIMEOUT_MILLIS} for a source and no longer: a
     * dead name server, or a wide range that is probed, must not delay the addresses from other sources. A run that can
     * begin all its dials at once admits the next one, because the address of a deleted pod takes seconds to fail.
     *
     * @return completes when the run is over, never with a failure; at once while {@link #isRunning()}
     */
    public CompletionStage<Void> run() {
        return runAfter(this::askSources);
    }

    /** A run that asks no source, and dials the addresses that were found so far. */
    public CompletionStage<Void> dialFound() {
        return runAfter(() -> CompletableFuture.completedFuture(null));
    }

    /** Sets what happens when a source reports an address, or ends its search, after the run has stopped waiting. */
    public void onLateResult(Runnable listener) {
        onLateResult = listener;
    }

    private CompletionStage<Void> askSources() {
        waiting = true;
        retryFormerPeersIfAlone();
        sources.forEach(
                source -> searches.compute(source, (_, last) -> last == null || last.isDone() ? search(source) : last));
        return CompletableFuture.allOf(searches.values().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, SOURCE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .thenRun(() -> waiting = false);
    }

    /** A machine that was asleep or offline must not wait for the backoff that its own absence has caused. */
    private void retryFormerPeersIfAlone() {
        if (network.links().stream()
                .allMatch(link ->
                        AddressGroups.isLoopback(link.info().remoteAddress().host()))) {
            book.latest(MAX_DIALS_IN_FLIGHT).stream()
                    .filter(address -> !AddressGroups.isLoopback(address.host()))
                    .forEach(table::shortenPauseAfterSilence);
        }
    }

    private CompletionStage<Void> runAfter(Supplier<CompletionStage<Void>> preparation) {
        Object run = new Object();
        if (!running.compareAndSet(null, run)) {
            return CompletableFuture.completedFuture(null);
        }
        Runnable admitNextRun = () -> running.compareAndSet(run, null);
        CompletionStage<Void> prepared = preparation.get();
        List<CompletableFuture<?>> begun = List.copyOf(searches.values());
        return prepared.thenCompose(_ -> dialDue(admitNextRun))
                .handleAsync(
                        (_, failure) -> {
                            if (failure != null) {
                                LOG.error("a discovery run failed; the next one runs as scheduled", failure);
                            }
                            complete |= begun.stream().allMatch(CompletableFuture::isDone);
                            table.endRun(connected(), clock.millis());
                            book.save();
                            admitNextRun.run();
                            return null;
                        },
                        ending);
    }

    /** Lets the next run dial the addresses at which one side did not permit the other. */
    public void retryUnpermitted() {
        table.retryUnpermitted(clock.millis());
    }

    /** Lets the next run dial the former addresses of these nodes, also if they did not respond last time. */
    public void retry(Set<NodeKey> lost) {
        table.retrySilent(address -> hadAny(address, lost), clock.millis());
    }

    /** Whether a run is in progress that does not admit another one yet. */
    public boolean isRunning() {
        return running.get() != null;
    }

    /**
     * Whether every source has answered at least once by the end of a run, so that all addresses to begin with are
     * known.
     */
    public boolean isComplete() {
        return complete;
    }

    /** Every address that was found recently, with its present state. */
    public List<Candidate> candidates() {
        return table.candidates(connected(), network.noPlace(), clock.millis());
    }

    /** The names of the sources that have found each connected node. A node that only dialled this one is missing. */
    public Map<NodeKey, List<String>> sourcesOfPeers() {
        return table.sourcesOfPeers(connected());
    }

    private CompletableFuture<Void> search(CandidateSource source) {
        Connected connected = connected();
        Predicate<PeerAddress> canSkip = address -> table.canSkip(address, source.name(), connected, clock.millis());
        CompletionStage<Void> answer;
        try {
            answer = source.findEach(canSkip, address -> {
                table.found(address, source.name(), clock.millis());
                if (!waiting) {
                    onLateResult.run();
                }
            });
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedStage(e);
        }
        CompletableFuture<Void> ended = new CompletableFuture<>();
        var _ = answer.whenComplete((_, failure) -> {
            if (failure != null) {
                LOG.debugf(failure, "discovery by %s failed in this run", source.name());
            }
            boolean isLate = !waiting;
            ended.complete(null);
            if (isLate) {
                onLateResult.run();
            }
        });
        return ended;
    }

    /** Begins all due dials beside those of earlier runs if they fit into the free slots. Otherwise it waits for them. */
    private CompletionStage<Void> dialDue(Runnable admitNextRun) {
        Connected connected = connected();
        CandidateTable.Due due = table.due(connected, clock.millis());
        connected.byAddress().forEach((address, key) -> {
            if (connected.outbound().contains(address)) {
                book.proved(address, key);
            }
        });
        int lanes = Math.min(network.freePlaces(), MAX_DIALS_IN_FLIGHT) - dialsInFlight.get();
        if (lanes <= 0 || due.open().size() > lanes || !due.further().isEmpty()) {
            return earlierDials.thenCompose(_ -> dialInTurn());
        }
        CompletionStage<Void> dials = attempt(inOrder(due.open(), connected), lanes, network::dial);
        earlierDials = earlierDials.runAfterBoth(dials.exceptionally(_ -> null), () -> {});
        admitNextRun.run();
        return dials;
    }

    /** Fills the free slots. If there are none, probes one more node, so that replacements are known. */
    private CompletionStage<Void> dialInTurn() {
        Connected connected = connected();
        CandidateTable.Due due = table.due(connected, clock.millis());
        List<PeerAddress> further = due.further().stream()
                // Addresses from peers must not keep the operator's from being checked.
                .sorted(Comparator.comparing(address -> !table.isOfOperator(address)))
                .limit(MAX_FURTHER_PER_RUN)
                .toList();
        int places = network.freePlaces();
        if (places == 0) {
            return feel(Stream.of(
                            sought(due.open(), connected),
                            further,
                            feeler(due.open()).stream().toList())
                    .flatMap(List::stream)
                    .distinct()
                    .toList());
        }
        // Dial no more nodes at a time than there are free slots, to avoid useless handshakes.
        return feel(further)
                .thenCompose(_ ->
                        attempt(inOrder(due.open(), connected), Math.min(places, MAX_DIALS_IN_FLIGHT), network::dial));
    }

    /** Where reserved nodes may be that have no link or a doubtful one: at the operator's addresses, or at former ones. */
    private List<PeerAddress> sought(List<DialOrder.Due> due, Connected connected) {
        Set<NodeKey> missing = network.missing();
        if (missing.isEmpty() && doubtful.stream().noneMatch(network::isReserved)) {
            return List.of();
        }
        List<PeerAddress> all =
                missingFirst(order.of(due, connected.outbound())).toList();
        return Stream.concat(
                        all.stream().filter(table::isOfOperator).limit(MAX_SOUGHT_PER_RUN),
                        all.stream().filter(address -> hadAny(address, missing)).limit(MAX_SOUGHT_PER_RUN))
                .toList();
    }

    private Stream<PeerAddress> missingFirst(List<PeerAddress> addresses) {
        Set<NodeKey> missing = network.missing();
        List<PeerAddress> former =
                addresses.stream().filter(address -> hadAny(address, missing)).toList();
        return Stream.concat(former.stream(), addresses.stream()).distinct();
    }

    private boolean hadAny(PeerAddress address, Set<NodeKey> keys) {
        return keys.stream().anyMatch(key -> book.isProved(address, key));
    }

    private CompletionStage<Void> feel(List<PeerAddress> addresses) {
        return attempt(Multi.createFrom().iterable(addresses), MAX_DIALS_IN_FLIGHT, network::feel);
    }

    /** Lazily, so that dialling ends when the slots are taken. */
    private Multi<PeerAddress> inOrder(List<DialOrder.Due> due, Connected connected) {
        List<PeerAddress> addresses = order.of(due, connected.outbound());
        if (connected.outbound().isEmpty()) {
            List<PeerAddress> anchors =
                    book.latest(ANCHORS).stream().filter(addresses::contains).toList();
            addresses.removeAll(anchors);
            addresses.addAll(0, anchors);
        }
        return Multi.createFrom()
                .items(missingFirst(addresses).limit(MAX_DIALS_PER_RUN))
                .select()
                .first(_ -> network.freePlaces() > 0);
    }

    private Optional<PeerAddress> feeler(List<DialOrder.Due> due) {
        List<PeerAddress> unproved = due.stream()
                .map(DialOrder.Due::address)
                .filter(address -> !book.isProvedWithin(address, PROVED_MILLIS))
                .toList();
        return unproved.isEmpty() ? Optional.empty() : Optional.of(unproved.get(random.nextInt(unproved.size())));
    }

    private CompletionStage<Void> attempt(
            Multi<PeerAddress> addresses, int width, Function<PeerAddress, CompletionStage<DialOutcome>> how) {
        return ParallelTasks.run(
                addresses, width, address -> attempt(address, how).thenAccept(outcome -> ended(address, outcome)));
    }

    private CompletionStage<DialOutcome> attempt(
            PeerAddress address, Function<PeerAddress, CompletionStage<DialOutcome>> how) {
        table.dialBegins(address, clock.millis());
        dialsInFlight.incrementAndGet();
        return CompletableFuture.completedFuture(address).thenCompose(how).whenComplete((_, failure) -> {
            dialsInFlight.decrementAndGet();
            if (failure != null) {
                table.dialAbandoned(address);
            }
        });
    }

    private void ended(PeerAddress address, DialOutcome outcome) {
        table.dialEnded(address, outcome, clock.millis());
        switch (outcome) {
            case DialOutcome.Connected(NodeKey key) -> linked(address, key);
            case DialOutcome.Refused(Rejection why, Optional<NodeKey> key) -> {
                if (why.reason() == RejectionReason.TOO_MANY_PEERS
                        || why.reason() == RejectionReason.ALREADY_CONNECTED) {
                    key.ifPresent(proved -> book.proved(address, proved));
                    key.ifPresent(proved -> replaceDoubtful(address, proved));
                }
            }
        }
    }

    private void linked(PeerAddress address, NodeKey key) {
        book.proved(address, key);
        synchronized (doubtful) {
            doubtful.retainAll(connected().keys());
            if (table.isOfOperator(address)) {
                doubtful.remove(key);
            } else {
                doubtful.add(key);
            }
        }
    }

    /** Moves the link of a reserved node to the operator's address, at which it has just proved its key. */
    private void replaceDoubtful(PeerAddress address, NodeKey key) {
        if (!table.isOfOperator(address) || !network.isReserved(key) || !doubtful.remove(key)) {
            return;
        }
        for (PeerLink link : network.links()) {
            if (link.key().equals(key) && link.info().outbound()) {
                link.disconnect(new Rejection(RejectionReason.ALREADY_CONNECTED, "the link moves to " + address));
                var _ = attempt(address, network::feel).thenAccept(outcome -> ended(address, outcome));
            }
        }
    }

    private Connected connected() {
        return Connected.of(network.links());
    }
}
