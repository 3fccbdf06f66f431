package dev.rensa.node.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.DialOutcome;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.PeerLink;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.peer.message.NodeKey;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Discovery with a clock that stands still and a network that is a function. */
@ExtendWith(JdkTimer.class)
class DiscoveryTest {

    private static final long INTERVAL_MILLIS = 20_000;
    private static final PeerAddress HERE = new PeerAddress("10.0.0.1", 7400);
    private static final PeerAddress THERE = new PeerAddress("10.0.0.2", 7400);
    private static final NodeKey KEY = new NodeKey(PublicKey.fromHex("77".repeat(32)));

    /** Jitter of nothing, and always the first choice. */
    private static final RandomGenerator NO_CHANCE = () -> 0;

    @TempDir
    private Path directory;

    private final List<PeerAddress> dialled = new ArrayList<>();
    private final List<PeerAddress> felt = new ArrayList<>();
    private Optional<Rejection> noPlace = Optional.empty();
    private final List<PeerLink> links = new ArrayList<>();
    private Set<NodeKey> missing = Set.of();
    private long nowMillis = 1_000_000;
    private final InstantSource clock = () -> Instant.ofEpochMilli(nowMillis);
    private Function<PeerAddress, CompletionStage<DialOutcome>> network = _ -> refused(RejectionReason.UNREACHABLE);

    @Test
    void shouldKeepTheReasonWhyACandidateIsNoPeer() {
        Discovery discovery = discovery(source("static", HERE));
        network = _ -> refused(RejectionReason.WRONG_GENESIS);

        discovery.run();

        Candidate candidate = discovery.candidates().getFirst();
        assertThat(candidate.address()).isEqualTo(HERE);
        assertThat(candidate.source()).isEqualTo("static");
        assertThat(candidate.state()).isEqualTo(Candidate.State.REFUSED);
        assertThat(candidate.rejection()).contains(new Rejection(RejectionReason.WRONG_GENESIS, "because"));
        assertThat(candidate.lastAttemptMillis()).hasValue(nowMillis);
    }

    @Test
    void shouldLookForAMissingNodeWhereItWasAndWhereTheOperatorSaysThoughAllSlotsAreInUse() {
        Discovery discovery = discovery(source("exchange", addresses(100)), source("static", HERE, THERE));
        network = address -> address.equals(HERE)
                ? CompletableFuture.completedFuture(new DialOutcome.Connected(KEY))
                : refused(RejectionReason.CUT_BY_LAB);
        discovery.run();
        noPlace = Optional.of(new Rejection(RejectionReason.TOO_MANY_PEERS, "because"));
        discovery.run();
        assertThat(felt).as("nothing is missing").hasSize(1);
        felt.clear();

        missing = Set.of(KEY);
        discovery.run();

        assertThat(felt).startsWith(HERE, THERE).hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void shouldDialTheFormerAddressOfAMissingNodeFirst() {
        Discovery discovery = discovery(source("static", addresses(20)), source("exchange", HERE));
        links.add(new FakeLink(new NodeKey(PublicKey.ZERO), THERE, true));
        network = address -> address.equals(HERE)
                ? CompletableFuture.completedFuture(new DialOutcome.Connected(KEY))
                : refused(RejectionReason.UNREACHABLE);
        discovery.run();
        dialled.clear();

        missing = Set.of(KEY);
        discovery.run();

        assertThat(dialled).hasSize(21).startsWith(HERE);
    }

    @Test
    void shouldAdmitNoSecondRunWhileTheFirstAsksItsSources() {
        CompletableFuture<List<PeerAddress>> slow = new CompletableFuture<>();
        List<String> asked = new ArrayList<>();
        Discovery discovery = discovery(source("slow", () -> {
            asked.add("once");
            return slow;
        }));

        CompletionStage<Void> first = discovery.run();
        CompletionStage<Void> second = discovery.run();

        assertThat(second).isCompleted();
        assertThat(first.toCompletableFuture()).isNotDone();
        assertThat(asked).hasSize(1);
        slow.complete(List.of());
        assertThat(first).isCompleted();
        discovery.run();
        assertThat(asked).hasSize(2);
    }

    @Test
    void shouldShowACandidateAsConnectingWhileItIsDialled() {
        CompletableFuture<DialOutcome> pending = new CompletableFuture<>();
        Discovery discovery = discovery(source("static", HERE));
        network = _ -> pending;

        discovery.run();

        assertThat(discovery.candidates().getFirst().state()).isEqualTo(Candidate.State.CONNECTING);
        links.add(new FakeLink(KEY, HERE, true));
        pending.complete(new DialOutcome.Connected(KEY));
        assertThat(discovery.candidates().getFirst().state()).isEqualTo(Candidate.State.CONNECTED);
        assertThat(discovery.candidates().getFirst().nodeKey()).contains(KEY);
    }

    @Test
    void shouldRedialAStartingNodeWhileAnOutdatedAddressHangs() {
        CompletableFuture<DialOutcome> hanging = new CompletableFuture<>();
        Discovery discovery = discovery(source("static", HERE, THERE));
        network = address -> address.equals(THERE) ? hanging : refused(RejectionReason.UNREACHABLE);

        CompletionStage<Void> first = discovery.run();
        runs(discovery, 2);

        assertThat(dialled).containsExactlyInAnyOrder(THERE, HERE, HERE, HERE);
        assertThat(first.toCompletableFuture()).isNotDone();
        hanging.complete(new DialOutcome.Connected(KEY));
        assertThat(first).isCompleted();
    }

    @Test
    void shouldWaitForEarlierDialsIfItsOwnDoNotFitBesideThem() {
        int each = Discovery.MAX_DIALS_IN_FLIGHT - 1;
        List<PeerAddress> named = new ArrayList<>();
        Discovery discovery = discovery(source("exchange", () -> CompletableFuture.completedFuture(named)));
        CompletableFuture<DialOutcome> earlier = new CompletableFuture<>();
        network = _ -> earlier;
        IntStream.range(0, each).forEach(i -> named.add(new PeerAddress("10.0.1." + i, 7400)));
        discovery.run();

        network = _ -> new CompletableFuture<>();
        IntStream.range(0, each).forEach(i -> named.add(new PeerAddress("10.0.2." + i, 7400)));
        discovery.run();

        assertThat(dialled).hasSize(each);
        assertThat(discovery.isRunning()).isTrue();
        earlier.complete(
                refused(RejectionReason.UNREACHABLE).toCompletableFuture().join());
        assertThat(dialled).containsExactlyInAnyOrderElementsOf(named);
    }

    @Test
    void shouldRedialSilentAddressesAtEveryRun() {
        Discovery discovery = discovery(source("static", HERE));

        runs(discovery, 10);

        assertThat(dialled).hasSize(10);
    }

    @Test
    void shouldBackOffFromNodesThatRefuse() {
        Discovery discovery = discovery(source("static", HERE));
        network = _ -> refused(RejectionReason.WRONG_GENESIS);
        List<Long> attempts = new ArrayList<>();

        for (int i = 0; i < 60; i++) {
            int before = dialled.size();
            discovery.run();
            if (dialled.size() > before) {
                attempts.add((nowMillis - 1_000_000) / 1_000);
            }
            nowMillis += INTERVAL_MILLIS;
        }

        assertThat(attempts).containsExactly(0L, 20L, 60L, 140L, 300L, 600L, 900L);
    }

    @Test
    void shouldLeaveItselfOut() {
        Discovery discovery = discovery(source("dns", HERE));
        network = _ -> refused(RejectionReason.SELF_CONNECTION);

        runs(discovery, 100);

        assertThat(dialled).hasSize(1);
        assertThat(discovery.candidates().getFirst().rejection().orElseThrow().reason())
                .isEqualTo(RejectionReason.SELF_CONNECTION);
    }

    @Test
    void shouldShowANodeAsConnectedByWhicheverAddressItIsKnown() {
        Discovery discovery = discovery(source("dns", HERE, THERE));
        links.add(new FakeLink(KEY, HERE, true));
        network = _ -> refused(RejectionReason.ALREADY_CONNECTED, KEY);

        runs(discovery, 10);

        assertThat(dialled).containsExactly(THERE);
        assertThat(discovery.candidates())
                .allSatisfy(candidate -> assertThat(candidate.state()).isEqualTo(Candidate.State.CONNECTED));
    }

    /** Addresses change owners: one that led to a connected node once may lead to another later. */
    @Test
    void shouldAskASecondAddressAgainAfterAWhile() {
        Discovery discovery = discovery(source("dns", THERE));
        links.add(new FakeLink(KEY, HERE, true));
        network = _ -> refused(RejectionReason.ALREADY_CONNECTED, KEY);
        discovery.run();

        nowMillis += CandidateTable.MAX_PAUSE_MILLIS;
        discovery.run();

        assertThat(dialled).containsExactly(THERE);
        assertThat(felt).containsExactly(THERE);
    }

    @Test
    void shouldAskTheOperatorsAddressAgainBeforeThoseFromPeers() {
        Discovery discovery = discovery(source("exchange", addresses(20)), source("dns", THERE));
        links.add(new FakeLink(KEY, HERE, true));
        network = _ -> refused(RejectionReason.ALREADY_CONNECTED, KEY);
        runs(discovery, 3);

        nowMillis += CandidateTable.MAX_PAUSE_MILLIS;
        discovery.run();

        assertThat(felt).hasSizeGreaterThan(1).startsWith(THERE);
    }

    @Test
    void shouldDialAtOnceWhenALinkIsGone() {
        Discovery discovery = discovery(source("static", HERE));
        network = _ -> CompletableFuture.completedFuture(new DialOutcome.Connected(KEY));
        PeerLink link = new FakeLink(KEY, HERE, true);
        discovery.run();
        links.add(link);
        runs(discovery, 3);
        assertThat(dialled).hasSize(1);

        links.remove(link);
        assertThat(discovery.candidates().getFirst().state()).isEqualTo(Candidate.State.REFUSED);
        assertThat(discovery.candidates().getFirst().rejection()).isPresent();
        discovery.run();

        assertThat(dialled).hasSize(2);
    }

    @Test
    void shouldKnowInboundPeersByTheAddressTheyComeFrom() {
        Discovery discovery = discovery(source("probe", HERE));
        links.add(new FakeLink(KEY, HERE, false));

        discovery.run();

        assertThat(dialled).isEmpty();
        assertThat(discovery.candidates().getFirst().state()).isEqualTo(Candidate.State.CONNECTED);
    }

    @Test
    void shouldNameEverySourceOfAPeerThatConnectedFirst() {
        links.add(new FakeLink(KEY, HERE, false));
        network = _ -> refused(RejectionReason.ALREADY_CONNECTED, KEY);
        Discovery discovery = discovery(
                source("probe", HERE),
                new StaticSource(List.of(HERE)),
                source("dns", new PeerAddress("node.example", 7400)),
                source("exchange", THERE));
        assertThat(discovery.sourcesOfPeers()).isEmpty();

        discovery.run();

        assertThat(discovery.sourcesOfPeers().get(KEY)).containsExactly("dns", "probe", "static");
    }

    @Test
    void shouldNameOtherPeersAsTheSourceIfThereIsNoOther() {
        links.add(new FakeLink(KEY, HERE, true));
        Discovery discovery = discovery(source("exchange", HERE));

        runs(discovery, 2);

        assertThat(discovery.sourcesOfPeers().get(KEY)).containsExactly("exchange");
    }

    @Test
    void shouldDialABoundedNumberAtATime() {
        PeerAddress[] many = IntStream.range(0, 100)
                .mapToObj(i -> new PeerAddress("10.0.1." + i, 7400))
                .toArray(PeerAddress[]::new);
        List<CompletableFuture<DialOutcome>> pending = new ArrayList<>();
        network = _ -> {
            CompletableFuture<DialOutcome> outcome = new CompletableFuture<>();
            pending.add(outcome);
            return outcome;
        };

        Discovery discovery = discovery(source("static", many));
        CompletionStage<Void> run = discovery.run();

        assertThat(discovery.isRunning()).isTrue();
        assertThat(pending).hasSize(Discovery.MAX_DIALS_IN_FLIGHT);
        for (int i = 0; i < many.length; i++) {
            assertThat(pending).hasSize(Math.min(many.length, Discovery.MAX_DIALS_IN_FLIGHT + i));
            pending.get(i).complete(new DialOutcome.Connected(KEY));
        }
        assertThat(run).isCompleted();
    }

    @Test
    void shouldBearASourceThatFails() {
        CandidateSource broken =
                source("broken", () -> CompletableFuture.failedFuture(new IllegalStateException("no")));
        CandidateSource worse = source("worse", () -> {
            throw new IllegalStateException("no");
        });

        CompletionStage<Void> run =
                discovery(broken, worse, source("static", HERE)).run();

        assertThat(run).isCompleted();
        assertThat(dialled).containsExactly(HERE);
    }

    @Test
    void shouldContinueAfterADialThatThrows() {
        Discovery discovery = discovery(source("static", HERE));
        network = _ -> {
            throw new IllegalStateException("a defect");
        };
        assertThat(discovery.run()).isCompleted();

        network = _ -> refused(RejectionReason.UNREACHABLE);
        assertThat(discovery.run()).isCompleted();

        assertThat(dialled).hasSize(2);
    }

    @Test
    void shouldForgetWhatNoSourceNamesAnyMore() {
        List<PeerAddress> named = new ArrayList<>(List.of(HERE, THERE));
        Discovery discovery = discovery(source("dns", () -> CompletableFuture.completedFuture(List.copyOf(named))));
        discovery.run();
        named.remove(HERE);

        for (long gone = 0; gone <= CandidateTable.FORGET_MILLIS; gone += INTERVAL_MILLIS) {
            nowMillis += INTERVAL_MILLIS;
            discovery.run();
        }

        assertThat(discovery.candidates()).extracting(Candidate::address).containsExactly(THERE);
    }

    @Test
    void shouldBoundWhatItRemembers() {
        PeerAddress[] tooMany = IntStream.range(0, CandidateTable.MAX_CANDIDATES + 10)
                .mapToObj(i -> new PeerAddress("10.1.0.1", 1 + i))
                .toArray(PeerAddress[]::new);
        Discovery discovery = discovery(source("static", tooMany));

        discovery.run();

        assertThat(discovery.candidates()).hasSize(CandidateTable.MAX_CANDIDATES);
    }

    /** The operator's addresses stay, however many addresses peers send. */
    @Test
    void shouldEvictAddressesFromPeersBeforeConfiguredOnes() {
        PeerAddress[] own = IntStream.range(0, 10)
                .mapToObj(i -> new PeerAddress("10.0.9." + i, 7400))
                .toArray(PeerAddress[]::new);
        Discovery discovery = discovery(source("static", own), source("exchange", addresses(5_000)));

        runs(discovery, 2);

        assertThat(discovery.candidates())
                .hasSize(CandidateTable.MAX_CANDIDATES)
                .extracting(Candidate::address)
                .contains(own);
    }

    @Test
    void shouldCountAllNamesFromPeersAsOneNetwork() {
        List<PeerAddress> told = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            told.add(new PeerAddress("n" + i + ".example", 7400));
        }
        told.add(new PeerAddress("8.1.0.1", 7400));
        told.add(new PeerAddress("8.2.0.1", 7400));

        discovery(source("exchange", told.toArray(PeerAddress[]::new))).run();

        assertThat(dialled.subList(0, 3))
                .filteredOn(address -> address.host().endsWith(".example"))
                .hasSize(1);
    }

    @Test
    void shouldNotWaitLongForASourceAndNotAskItTwiceAtOnce() throws Exception {
        CompletableFuture<List<PeerAddress>> slow = new CompletableFuture<>();
        List<String> asked = new ArrayList<>();
        Discovery discovery = discovery(source("static", HERE), source("dns", () -> {
            asked.add("once");
            return slow;
        }));

        discovery.run().toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);
        assertThat(dialled).containsExactly(HERE);
        CompletionStage<Void> second = discovery.run();
        assertThat(asked).hasSize(1);
        slow.complete(List.of(THERE));
        second.toCompletableFuture().get(Patience.SECONDS, TimeUnit.SECONDS);

        assertThat(dialled).contains(THERE);
    }

    @Test
    void shouldSayUntilWhenAnAddressIsLeftInPeace() {
        Discovery discovery = discovery(source("static", HERE));
        network = _ -> refused(RejectionReason.WRONG_GENESIS);

        discovery.run();

        assertThat(discovery.candidates().getFirst().nextAttemptMillis()).hasValue(nowMillis + INTERVAL_MILLIS);
    }

    @Test
    void shouldBackOffFromAnAddressThatOnlyPeersReported() {
        Discovery fromPeers = discovery(source("exchange", HERE));

        runs(fromPeers, 30);

        assertThat(dialled).hasSizeLessThan(8);
    }

    @Test
    void shouldTrustAConfiguredAddressThatAPeerSentFirst() {
        Discovery discovery = discovery(source("exchange", HERE), source("static", HERE));

        runs(discovery, 10);

        assertThat(dialled).hasSize(10);
        assertThat(discovery.candidates().getFirst().source()).isEqualTo("static");
    }

    @Test
    void shouldStopDialingWhenAllPlacesAreTakenAndSayWhyTheOthersWait() {
        PeerAddress[] many = addresses(20);
        Rejection full = new Rejection(RejectionReason.TOO_MANY_PEERS, "enough");
        network = _ -> {
            noPlace = dialled.size() >= 8 ? Optional.of(full) : Optional.empty();
            return CompletableFuture.completedFuture(new DialOutcome.Connected(KEY));
        };
        Discovery discovery = discovery(source("static", many));

        discovery.run();

        assertThat(dialled).hasSize(8);
        assertThat(discovery.candidates())
                .filteredOn(candidate -> !dialled.contains(candidate.address()))
                .hasSize(12)
                .allSatisfy(candidate -> assertThat(candidate.rejection()).contains(full));
    }

    /** False addresses from a peer cost one short connection per run and displace no peer. */
    @Test
    void shouldProbeOneNodePerRunWhenItHasEnoughPeers() {
        noPlace = Optional.of(new Rejection(RejectionReason.TOO_MANY_PEERS, "enough"));
        network = _ -> refused(RejectionReason.TOO_MANY_PEERS, KEY);
        Discovery discovery = discovery(source("exchange", addresses(1_000)));

        runs(discovery, 10);

        assertThat(dialled).isEmpty();
        assertThat(felt).hasSize(10).doesNotHaveDuplicates();
    }

    /** Ten thousand addresses from peers leave half of the slots to the operator's own five. */
    @Test
    void shouldAlternateBetweenReportedAndConfiguredAddresses() {
        PeerAddress[] own = IntStream.range(0, 5)
                .mapToObj(i -> new PeerAddress("10.0.9." + i, 7400))
                .toArray(PeerAddress[]::new);
        Rejection full = new Rejection(RejectionReason.TOO_MANY_PEERS, "enough");
        network = _ -> {
            noPlace = dialled.size() >= 8 ? Optional.of(full) : Optional.empty();
            return CompletableFuture.completedFuture(new DialOutcome.Connected(KEY));
        };

        discovery(source("exchange", addresses(1_000)), source("dns", own)).run();

        assertThat(dialled).filteredOn(List.of(own)::contains).hasSize(4);
    }

    @Test
    void shouldDialOneOfEachNetworkBeforeASecondOfAny() {
        List<PeerAddress> all = new ArrayList<>();
        for (int network = 0; network < 4; network++) {
            for (int host = 1; host <= 50; host++) {
                all.add(new PeerAddress("8." + network + ".0." + host, 7400));
            }
        }

        discovery(source("exchange", all.toArray(PeerAddress[]::new))).run();

        assertThat(dialled.subList(0, 4))
                .extracting(address -> address.host().substring(0, 3))
                .doesNotHaveDuplicates();
    }

    /** A restarted node finds its former peers despite an eclipse attempt. */
    @Test
    void shouldRememberVerifiedNodesAcrossARestart() {
        network = _ -> CompletableFuture.completedFuture(new DialOutcome.Connected(KEY));
        discovery(source("static", HERE)).run();
        dialled.clear();

        Discovery restarted = discovery(source("exchange", addresses(500)));
        restarted.run();

        assertThat(dialled.getFirst()).isEqualTo(HERE);
        assertThat(restarted.candidates())
                .filteredOn(candidate -> candidate.address().equals(HERE))
                .singleElement()
                .satisfies(candidate -> assertThat(candidate.source()).isEqualTo("remembered"));
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 30", "10.0.0.2, 5"})
    void shouldBackOffFromAFormerPeerOnlyWhileItReachesAnotherMachine(String linked, int dials) {
        AddressBook book = AddressBook.open(directory, clock);
        book.proved(HERE, KEY);
        book.save();
        links.add(new FakeLink(NodeKey.fromHex("78".repeat(32)), new PeerAddress(linked, 7402), false));

        runs(discovery(), 30);

        assertThat(dialled).hasSize(dials);
    }

    @Test
    void shouldRememberWhereACallerListensOnceItHasProvedItsKeyThere() {
        AddressBook book = AddressBook.open(directory, clock);
        CallerAddresses callers = new CallerAddresses(transport(), book, clock);
        links.add(new FakeLink(KEY, HERE, false));
        links.add(new FakeLink(NodeKey.fromHex("78".repeat(32)), THERE, false));
        network = address -> address.equals(HERE)
                ? refused(RejectionReason.TOO_MANY_PEERS, KEY)
                : refused(RejectionReason.TIMED_OUT);

        callers.check();
        callers.check();

        assertThat(felt).containsExactlyInAnyOrder(HERE, THERE);
        assertThat(book.latest(2)).containsExactly(HERE);
    }

    private static PeerAddress[] addresses(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new PeerAddress("10.1." + i / 200 + "." + i % 200, 7400))
                .toArray(PeerAddress[]::new);
    }

    private Discovery.Network transport() {
        return new Discovery.Network() {
            @Override
            public CompletionStage<DialOutcome> dial(PeerAddress address) {
                dialled.add(address);
                return network.apply(address);
            }

            @Override
            public CompletionStage<DialOutcome> feel(PeerAddress address) {
                felt.add(address);
                return network.apply(address);
            }

            @Override
            public List<PeerLink> links() {
                return List.copyOf(links);
            }

            @Override
            public Set<NodeKey> missing() {
                return missing;
            }

            @Override
            public boolean isReserved(NodeKey key) {
                return missing.contains(key);
            }

            @Override
            public int freePlaces() {
                return noPlace.isPresent() ? 0 : 100;
            }

            @Override
            public Optional<Rejection> noPlace() {
                return noPlace;
            }
        };
    }

    private Discovery discovery(CandidateSource... sources) {
        return new Discovery(
                List.of(sources),
                transport(),
                AddressBook.open(directory, clock),
                clock,
                NO_CHANCE,
                INTERVAL_MILLIS,
                Runnable::run);
    }

    private void runs(Discovery discovery, int count) {
        for (int i = 0; i < count; i++) {
            discovery.run();
            nowMillis += INTERVAL_MILLIS;
        }
    }

    private static CandidateSource source(String name, PeerAddress... addresses) {
        return source(name, () -> CompletableFuture.completedFuture(List.of(addresses)));
    }

    private static CandidateSource source(String name, Supplier<CompletionStage<List<PeerAddress>>> answer) {
        return new CandidateSource() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public CompletionStage<List<PeerAddress>> find(Predicate<PeerAddress> leaveOut) {
                return answer.get();
            }
        };
    }

    private static CompletionStage<DialOutcome> refused(RejectionReason reason, NodeKey... key) {
        return CompletableFuture.completedFuture(new DialOutcome.Refused(
                new Rejection(reason, "because"), List.of(key).stream().findFirst()));
    }

    private record FakeLink(PeerInfo info) implements PeerLink {

        FakeLink(NodeKey key, PeerAddress address, boolean outbound) {
            this(new PeerInfo(key, "", "", outbound, address, Optional.of(address), 0, BlockHash.ZERO, Work.ZERO));
        }

        @Override
        public boolean send(Message message) {
            return true;
        }

        @Override
        public boolean isPaused() {
            return false;
        }

        @Override
        public long queuedBytes() {
            return 0;
        }

        @Override
        public void disconnect(Rejection rejection) {}

        @Override
        public void penalise(int points, Rejection rejection) {}
    }
}
