package dev.rensa.node.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.chain.Chain;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.fuzz.AssetSamples;
import dev.rensa.node.maintenance.MaintenanceException;
import dev.rensa.node.maintenance.MaintenanceResult;
import dev.rensa.node.maintenance.ResultCode;
import dev.rensa.node.peer.HostLookups;
import dev.rensa.node.peer.NodeIdentity;
import dev.rensa.node.peer.PeerGroup;
import dev.rensa.node.peer.PeerNode;
import dev.rensa.node.peer.PeerTransport;
import dev.rensa.node.peer.PeerTransportConfig;
import dev.rensa.node.peer.link.LinkRule;
import dev.rensa.node.peer.link.PeerInfo;
import dev.rensa.node.peer.link.Timers;
import dev.rensa.node.peer.message.LocalTip;
import dev.rensa.node.peer.message.Message;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.JoinText;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.member.ValidatorKeyText;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.protocol.work.Work;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command against an inviting node on loopback. */
class JoinCommandTest {

    private static final NodeIdentity INVITER = PeerNode.identity(1);
    private static final NodeIdentity NEWCOMER = PeerNode.identity(2);
    private static final Optional<String> GROUP = Optional.of("office");

    private final Vertx vertx = Vertx.vertx();
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    private final PeerNode logic = PeerNode.start(vertx, 9);
    private final List<PeerTransport> transports = new ArrayList<>();
    private final MaintenanceResult result = new MaintenanceResult();

    private Genesis genesis = DevelopmentGenesis.get();
    private Optional<MemberList> members = Optional.empty();
    private LinkRule rule = LinkRule.ALLOW_ALL;

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        transports.forEach(PeerTransport::close);
        logic.close();
        writer.shutdownNow();
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void shouldFetchAGenesisOfSeveralPagesAndTheMembers() throws IOException {
        genesis = AssetSamples.genesis("copy-genesis")
                .withAllocations(IntStream.rangeClosed(1, 4_001)
                        .mapToObj(i -> new Allocation(PublicKey.fromHex("%064x".formatted(i)), Amount.ofMon(i)))
                        .toList());
        members = Optional.of(MemberList.parse("bank=" + INVITER + "@bank.example:7400\nshop=" + NEWCOMER));

        join(textOf(startInviter()));

        assertThat(GenesisDocument.parse(Files.readString(folder.resolve("genesis.json")))
                        .networkHash())
                .isEqualTo(genesis.networkHash());
        assertThat(members).contains(MemberList.parse(Files.readString(folder.resolve("members.txt"))));
        assertThat(result.toJson()).contains("\"quorum\":true").doesNotContain("trustedBlock");
        assertThat(logic.untold()).as("events that the inviter's logic saw").isZero();
    }

    @Test
    void shouldPermitAnInviterThatIsNotInItsOwnList() {
        members = Optional.of(MemberList.parse("shop=" + NEWCOMER));
        JoinText text = textOf(7400);

        MemberList first =
                JoinedNetwork.fetch(text, invitations()::answer).members().orElseThrow();

        assertThat(first.byName("shop")).isPresent();
        assertThat(first.byKey(text.nodeKey()).flatMap(MemberLine::address)).contains(text.peer());
    }

    @Test
    void shouldNeedNoFileForTheDevelopmentNetwork() {
        join(textOf(startInviter()));

        assertThat(folder).isEmptyDirectory();
        assertThat(result.toJson()).contains(genesis.networkHash().toHex());
    }

    @Test
    void shouldKeepTheGenesisOfAnotherNetwork() throws IOException {
        genesis = AssetSamples.genesis("copy-genesis");
        Path other = Files.writeString(folder.resolve("genesis.json"), "other");

        assertThatThrownBy(() -> join(textOf(startInviter()))).hasMessageContaining("already exists");

        assertThat(other).hasContent("other");
    }

    @ParameterizedTest
    @CsvSource({"NODE_KEY_NOT_ALLOWED, JOIN_REFUSED, closed network", "TOO_MANY_PEERS, PEER_BUSY, too-many-peers"})
    void shouldNameTheReasonOfARefusal(RejectionReason reason, ResultCode code, String cause) {
        rule = _ -> Optional.of(new Rejection(reason, "refused"));

        assertFails(() -> join(textOf(startInviter())), code, cause);

        assertThat(result.toJson())
                .contains(ValidatorKeyText.of(NEWCOMER.nodeKey().key()));
    }

    @Test
    void shouldNameEachMistakeOfTheText() {
        int port = startInviter();
        JoinText good = textOf(port);
        JoinText otherKey = new JoinText(good.peer(), logic.key().key(), good.network(), GROUP, good.block());
        JoinText otherHash = new JoinText(good.peer(), good.nodeKey(), PeerNode.NETWORK, GROUP, good.block());

        assertFails(() -> join(good + "x"), ResultCode.DAMAGED_JOIN_TEXT, "checksum");
        assertFails(() -> join(otherKey), ResultCode.OTHER_PEER_KEY, ValidatorKeyText.of(good.nodeKey()));
        assertFails(() -> join(otherHash), ResultCode.WRONG_NETWORK, PeerNode.NETWORK.toHex());
        transports.getFirst().close();
        assertFails(() -> join(good), ResultCode.PEER_UNREACHABLE, "127.0.0.1:" + port);
    }

    @Test
    void shouldRefuseAnotherGenesisAndAnEndlessOne() {
        JoinText text = textOf(7400);
        Message invitation = invitations().forBlock(0);
        genesis = AssetSamples.genesis("copy-genesis");
        Invitations other = invitations();

        assertFails(() -> JoinedNetwork.fetch(text, other::answer), ResultCode.WRONG_ANSWER, "does not match");
        assertFails(() -> fetch(text, invitation, other::answer), ResultCode.WRONG_ANSWER, "does not match");
        Map.of(1, 1_047, 1 << 20, 257).forEach((bytes, limit) -> {
            Message page = new Message.GenesisPage(ByteBuffer.allocate(bytes));
            Iterator<Message> pages = Collections.nCopies(limit, page).iterator();
            assertFails(() -> fetch(text, invitation, _ -> pages.next()), ResultCode.WRONG_ANSWER, "exceeds");
        });
    }

    private static void fetch(JoinText text, Message invitation, UnaryOperator<Message> pages) {
        JoinedNetwork.fetch(text, asked -> asked instanceof Message.GetInvitation ? invitation : pages.apply(asked));
    }

    private void assertFails(Runnable attempt, ResultCode code, String cause) {
        assertThatThrownBy(attempt::run)
                .hasMessageContaining(cause)
                .isInstanceOfSatisfying(
                        MaintenanceException.class, e -> assertThat(e.code()).isEqualTo(code));
        assertThat(folder).isEmptyDirectory();
    }

    private void join(Object text) {
        PrintStream silence = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
        new JoinCommand(() -> NEWCOMER, Optional.empty(), _ -> {}, silence).run(text.toString(), folder, result);
    }

    private JoinText textOf(int port) {
        return new JoinText(
                new Endpoint("127.0.0.1", port),
                INVITER.nodeKey().key(),
                genesis.networkHash(),
                GROUP,
                genesis.quorum().map(_ -> new JoinText.FinalBlock(0, genesis.networkHash())));
    }

    private Invitations invitations() {
        return new Invitations(Chain.open(genesis, new InMemoryStorage(), 100), Optional.empty(), () -> members);
    }

    /** Returns its port. */
    private int startInviter() {
        PeerTransportConfig config = new PeerTransportConfig(
                PeerGroup.identify(genesis.networkHash(), GROUP),
                Optional.empty(),
                "127.0.0.1",
                0,
                Optional.empty(),
                "inviter",
                PeerInfo.agentOf("test"),
                Set.of(),
                genesis.maxBlockBytes(),
                Optional.empty(),
                PeerNode.LIMITS);
        Timers timers = (millis, task) -> {
            var scheduled = writer.schedule(task, millis, TimeUnit.MILLISECONDS);
            return () -> scheduled.cancel(false);
        };
        PeerTransport transport = new PeerTransport(
                vertx,
                config,
                INVITER,
                () -> new LocalTip(0, BlockHash.ZERO, Work.ZERO),
                InstantSource.system(),
                System::nanoTime,
                new HostLookups(),
                rule,
                new JoinServer(logic, invitations(), timers, BackgroundWork.AT_ONCE),
                writer);
        transports.add(transport);
        transport.start().toCompletableFuture().join();
        return transport.listenPort();
    }
}
