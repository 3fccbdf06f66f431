package dev.rensa.node.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.Patience;
import dev.rensa.node.peer.HostLookups;
import dev.rensa.node.peer.HostResolver;
import dev.rensa.node.peer.PeerNode;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Discovery over real sockets. */
@ExtendWith(JdkTimer.class)
class LoopbackDiscoveryTest {

    private static final Vertx VERTX = Vertx.vertx();

    @TempDir
    private Path directory;

    private final List<PeerNode> nodes = new ArrayList<>();

    @AfterEach
    void closeNodes() {
        nodes.forEach(PeerNode::close);
    }

    @AfterAll
    static void closeVertx() {
        VERTX.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldFindEveryNodeBehindAnOpenPortAndSayWhatTheOthersAre() throws Exception {
        PeerNode self = kept(PeerNode.start(VERTX, 1));
        PeerNode second = kept(PeerNode.start(VERTX, 2));
        PeerNode third = kept(PeerNode.start(VERTX, 3));
        PeerNode foreign =
                kept(PeerNode.start(VERTX, 4, BlockHash.fromHex("99".repeat(32)), PeerNode.LIMITS, Set.of()));
        int closedPort = closedPort();
        List<Integer> ports = List.of(port(self), port(second), port(third), port(foreign), closedPort);
        try (ProbeSource probe = probe(self, ports)) {
            Discovery discovery = discovery(self, probe);

            run(discovery);

            Map<PeerAddress, Candidate> found =
                    discovery.candidates().stream().collect(Collectors.toMap(Candidate::address, Function.identity()));
            assertThat(found).containsOnlyKeys(second.address(), third.address(), foreign.address());
            assertThat(found.get(second.address()).state()).isEqualTo(Candidate.State.CONNECTED);
            assertThat(found.get(second.address()).nodeKey()).contains(second.key());
            assertThat(found.get(third.address()).state()).isEqualTo(Candidate.State.CONNECTED);
            assertThat(found.get(third.address()).source()).isEqualTo("probe");
            assertThat(found.get(foreign.address()).state()).isEqualTo(Candidate.State.REFUSED);
            assertThat(found.get(foreign.address()).rejection().map(Rejection::reason))
                    .contains(RejectionReason.WRONG_GENESIS);
            assertThat(self.transport().links()).hasSize(2);
        }
    }

    @Test
    void shouldProbeFewAddressesOfOneRangeAtATime() {
        Thread caller = Thread.currentThread();
        List<String> begunAtOnce = new ArrayList<>();
        HostResolver silent = name -> {
            if (Thread.currentThread().equals(caller)) {
                begunAtOnce.add(name);
            }
            return new CompletableFuture<>();
        };
        List<String> hosts =
                IntStream.range(0, 512).mapToObj(i -> "pod-" + i + ".test").toList();

        try (ProbeSource probe = new ProbeSource(VERTX, silent, new ProbePlan(hosts, List.of(7_400)), _ -> false)) {
            probe.find(_ -> false);
        }

        assertThat(begunAtOnce).contains("pod-0.test", "pod-256.test").hasSize(2 * ProbeSource.MAX_IN_FLIGHT_PER_BATCH);
    }

    @Test
    void shouldMakeOneNetworkOfNodesThatAllLookAtOnce() {
        List<PeerNode> all =
                List.of(kept(PeerNode.start(VERTX, 1)), kept(PeerNode.start(VERTX, 2)), kept(PeerNode.start(VERTX, 3)));
        List<Integer> ports = all.stream().map(LoopbackDiscoveryTest::port).toList();
        List<ProbeSource> probes = all.stream().map(node -> probe(node, ports)).toList();
        List<Discovery> discoveries = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            discoveries.add(discovery(all.get(i), probes.get(i)));
        }

        var runs = discoveries.stream().map(Discovery::run).toList();
        runs.forEach(stage -> stage.toCompletableFuture()
                .orTimeout(Patience.SECONDS, TimeUnit.SECONDS)
                .join());

        Patience.until(
                "each connected to both others",
                () -> all.stream().allMatch(node -> node.transport().links().size() == 2));
        probes.forEach(ProbeSource::close);
    }

    /** The node has one outbound place. The relay passes the handshake on, so it proves the other node's key. */
    @Test
    void shouldMoveAReservedLinkFromARelayToTheOperatorsAddress() throws Exception {
        PeerNode self = kept(PeerNode.start(VERTX, 1, PeerNode.NETWORK, PeerNode.LIMITS.withPeers(8, 1, 8), Set.of()));
        PeerNode other = kept(PeerNode.start(VERTX, 2));
        self.reserved.add(other.key());
        NetClient client = VERTX.createNetClient();
        NetServer relay = VERTX.createNetServer().connectHandler(dialer -> {
            dialer.pause();
            client.connect(port(other), "127.0.0.1").onSuccess(listener -> {
                dialer.pipeTo(listener);
                listener.pipeTo(dialer);
            });
        });
        int relayPort = relay.listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
        List<PeerAddress> configured = new CopyOnWriteArrayList<>();
        Discovery discovery = discovery(
                self,
                new Named("exchange", List.of(new PeerAddress("127.0.0.1", relayPort))),
                new Named("static", configured));
        run(discovery);
        assertThat(linkedPorts(self)).containsExactly(relayPort);

        configured.add(other.address());
        run(discovery);

        Patience.until("the direct link", () -> linkedPorts(self).equals(List.of(port(other))));
        Patience.until("its other end", () -> other.transport().links().size() == 1);
    }

    private static List<Integer> linkedPorts(PeerNode node) {
        return node.transport().links().stream()
                .map(link -> link.info().remoteAddress().port())
                .toList();
    }

    private record Named(String name, List<PeerAddress> addresses) implements CandidateSource {
        @Override
        public CompletionStage<List<PeerAddress>> find(Predicate<PeerAddress> leaveOut) {
            return CompletableFuture.completedFuture(List.copyOf(addresses));
        }
    }

    @Test
    void shouldFindItselfByNameAndSaySo() {
        PeerNode self = kept(PeerNode.start(VERTX, 1));
        Discovery discovery = discovery(self, new StaticSource(List.of(new PeerAddress("localhost", port(self)))));

        run(discovery);

        assertThat(discovery.candidates().getFirst().rejection().map(Rejection::reason))
                .contains(RejectionReason.SELF_CONNECTION);
    }

    @Test
    void shouldFollowTheAddressesOfAName() {
        PeerNode self = kept(PeerNode.start(VERTX, 1));
        PeerNode other = kept(PeerNode.start(VERTX, 2));
        NameResolver resolver = new SystemNameResolver(new HostLookups(), Optional.empty());
        Discovery discovery =
                discovery(self, new DnsSource(resolver, List.of("localhost", "does-not-exist.invalid"), port(other)));

        run(discovery);

        assertThat(self.transport().links()).hasSize(1);
        assertThat(discovery.candidates())
                .filteredOn(candidate -> candidate.address().equals(other.address()))
                .singleElement()
                .satisfies(candidate -> assertThat(candidate.source()).isEqualTo("dns"))
                .satisfies(candidate -> assertThat(candidate.state()).isEqualTo(Candidate.State.CONNECTED));
    }

    @Test
    void shouldFollowServiceRecordsAsTheyChange() throws Exception {
        PeerNode self = kept(PeerNode.start(VERTX, 1));
        PeerNode second = kept(PeerNode.start(VERTX, 2));
        PeerNode third = kept(PeerNode.start(VERTX, 3));
        try (ServiceRecordServer dns = new ServiceRecordServer()) {
            NameResolver resolver = new SystemNameResolver(new HostLookups(), Optional.of(dns.address()));
            Discovery discovery = discovery(self, new DnsSource(resolver, List.of("_peer._tcp.rensa.test"), 1));
            dns.answer(second.address());
            run(discovery);
            assertThat(self.transport().links()).hasSize(1);

            dns.answer(second.address(), third.address());
            run(discovery);

            assertThat(self.transport().links()).hasSize(2);
            assertThat(dns.asked()).containsOnly("_peer._tcp.rensa.test").hasSize(2);
        }
    }

    @Test
    void shouldFindAddressesOfBothKindsOnAServerWithoutAnyQueries() throws Exception {
        InetAddress[] addresses = {InetAddress.ofLiteral("10.0.0.1"), InetAddress.ofLiteral("fd00::1")};
        try (ServiceRecordServer dns = new ServiceRecordServer()) {
            NameResolver resolver = new SystemNameResolver(new HostLookups(), Optional.of(dns.address()));
            dns.answer(addresses);

            assertThat(resolver.addresses("nodes.rensa.test.")
                            .toCompletableFuture()
                            .get(Patience.SECONDS, TimeUnit.SECONDS))
                    .containsExactly(addresses);
        }
    }

    private PeerNode kept(PeerNode node) {
        nodes.add(node);
        return node;
    }

    private static ProbeSource probe(PeerNode self, List<Integer> ports) {
        return new ProbeSource(
                VERTX,
                new HostLookups(),
                new ProbePlan(List.of("127.0.0.1"), ports),
                new OwnAddresses("127.0.0.1", self.transport()::listenPort, InstantSource.system()));
    }

    private Discovery discovery(PeerNode self, CandidateSource... sources) {
        return new Discovery(
                List.of(sources),
                new TransportNetwork(self.transport()),
                AddressBook.open(directory, InstantSource.system()),
                InstantSource.system(),
                new Random(),
                20_000,
                Runnable::run);
    }

    private static void run(Discovery discovery) {
        discovery
                .run()
                .toCompletableFuture()
                .orTimeout(Patience.SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private static int port(PeerNode node) {
        return node.transport().listenPort();
    }

    private static int closedPort() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
