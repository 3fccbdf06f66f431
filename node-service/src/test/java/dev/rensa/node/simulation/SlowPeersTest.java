package dev.rensa.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.peer.message.EncodedBody;
import dev.rensa.node.peer.message.Message;
import dev.rensa.node.snapshot.SnapshotProgress;
import dev.rensa.node.sync.SyncProgress;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Peers that answer late, in part or with nothing new must not keep a node from those that deliver. */
class SlowPeersTest {

    private final World world = new World(41);
    private final SimulatedNode source = world.addNode(Mischief.NONE);

    @Test
    void shouldAskEveryPeerForHeadersAtOnce() {
        SimulatedNode node = world.addNode(Mischief.NONE);
        mine(5);

        assertThat(peers(node, 8)).allMatch(SlowPeersTest::isAsked);
    }

    @Test
    void shouldGoOnWithTheFastestPeerAndLetTheOthersPause() {
        SimulatedNode node = world.addNode(Mischief.NONE);
        mine(30);
        List<ScriptedPeer> peers = peers(node, 2);
        ScriptedPeer fast = peers.getFirst();
        ScriptedPeer slow = peers.getLast();

        assertThat(sendHeaders(fast, 10)).isTrue();
        assertThat(sendHeaders(slow, 10)).isTrue();
        assertThat(sendHeaders(fast, 10)).isTrue();
        assertThat(sendHeaders(slow, 10)).isFalse();
        fast.leaves();
        assertThat(node.core().progress().state()).as("its claim still counts").isEqualTo(SyncProgress.State.HEADERS);

        world.runFor(4_000);
        assertThat(sendHeaders(slow, 10)).isTrue();
        assertThat(node.chain().bestHeader()).isEqualTo(source.chain().head());
    }

    @Test
    void shouldIgnoreTheClaimOfAPeerThatRepeatsKnownHeaders() {
        mine(5);
        ScriptedPeer repeater = new ScriptedPeer(source, 0, FalseClaims.of(source, 1));
        assertThat(isAsked(repeater)).isTrue();

        repeater.says(new Message.Headers(
                List.of(source.chain().bestAt(1).orElseThrow().header())));

        assertThat(isAsked(repeater)).isFalse();
        assertThat(source.core().progress().state()).isEqualTo(SyncProgress.State.SYNCED);
    }

    @ParameterizedTest
    @CsvSource({"0, 2000", "1, 250"})
    void shouldFetchBodiesFromAPeerThatWaitsBehindSlowOnes(int bodiesPerAnswer, long delayMillis) {
        SimulatedNode node = world.addNode(Mischief.NONE);
        mine(200);
        List<ScriptedPeer> slow = peers(node, 3);
        ScriptedPeer honest = new ScriptedPeer(node, 3, source.chain().head());
        sendHeaders(honest, 200);

        for (long waited = 0; waited < 6_000; waited += delayMillis) {
            world.runFor(delayMillis);
            slow.forEach(peer -> sendBodies(peer, bodiesPerAnswer));
            sendBodies(honest, Integer.MAX_VALUE);
        }

        assertThat(node.height()).isEqualTo(200);
    }

    @Test
    void shouldAskTheNextPeerAfterAnIncompleteAnswer() {
        SimulatedNode node = world.addNode(Mischief.NONE);
        mine(2);
        ScriptedPeer stingy = new ScriptedPeer(node, 0, source.chain().head());
        world.runFor(10);
        ScriptedPeer next = new ScriptedPeer(node, 1, source.chain().head());
        sendHeaders(stingy, 2);
        world.runFor(10);

        sendBodies(stingy, 1);
        assertThat(node.height()).isEqualTo(1);
        sendBodies(next, 1);

        assertThat(node.height()).isEqualTo(2);
    }

    /** The slow peers connect first, and send one true bucket just before each timeout. */
    @Test
    void shouldJoinFromASnapshotBehindSlowPeers() {
        mine(60);
        List<SimulatedNode> slow = IntStream.range(0, 9)
                .mapToObj(_ -> world.addNode(Mischief.stingyWithAccounts()))
                .toList();
        world.network().mesh().start();
        world.await("the slow peers have the chain", () -> slow.stream().allMatch(node -> node.height() == 60));
        world.network().separate(List.of(source));
        SimulatedNode joiner = world.addJoiner();
        world.await("the joiner has its peers", () -> joiner.core().peers().size() == slow.size());

        world.network().heal();
        world.runFor(60_000);

        assertThat(joiner.chain().baseHeight()).isPositive();
    }

    @Test
    void shouldMoveToANewerStateThoughNewKeysMightHaveTheOldOne() {
        mine(60);
        SimulatedNode silent = world.addNode(Mischief.silentAboutAccounts());
        world.network().mesh().start();
        world.await("the silent peer has the chain", () -> silent.height() == 60);
        world.network().separate(List.of(source));
        SimulatedNode joiner = world.addJoiner();
        world.await("the import begins", () -> joiner.chain().isImporting());
        silent.kill();
        mine(40);
        world.network().heal();

        for (int number = 0; number < 20; number++) {
            new ScriptedPeer(joiner, number, joiner.chain().bestHeader());
            world.runFor(4_000);
        }

        assertThat(joiner.chain().baseHeight()).isPositive();
    }

    /** One claim at a time, each with a new key, while the chain grows by ten blocks a second. */
    @Test
    void shouldJoinAFastChainInSpiteOfAFalseClaim() {
        mine(60);
        SimulatedNode joiner = world.addJoiner();
        ScriptedPeer claiming = new ScriptedPeer(joiner, 0, FalseClaims.of(source, 100));
        world.network().start();

        for (int block = 1; block <= 800; block++) {
            source.mine();
            world.runFor(100);
            if (block % 40 == 0) {
                ScriptedPeer next = new ScriptedPeer(joiner, block, FalseClaims.of(source, 100));
                claiming.leaves();
                claiming = next;
            }
        }

        assertThat(joiner.core().snapshot().state()).isNotEqualTo(SnapshotProgress.State.CHOOSING);
    }

    /** Whoever was asked and is waited for no more leaves, and comes back with another claim. */
    @Test
    void shouldCatchUpBehindClaimsThatTakeTurns() {
        SimulatedNode behind = world.addNode(Mischief.NONE);
        mine(50);

        ChainHead head = source.chain().head();
        FalseClaims claims = new FalseClaims(world, behind, head, 6);
        world.network().start();

        claims.takeTurnsFor(60_000);

        assertThat(behind.chain().head()).isEqualTo(head);
    }

    private void mine(int blocks) {
        for (int block = 0; block < blocks; block++) {
            source.mine();
        }
    }

    private List<ScriptedPeer> peers(SimulatedNode node, int count) {
        return IntStream.range(0, count)
                .mapToObj(
                        number -> new ScriptedPeer(node, number, source.chain().head()))
                .toList();
    }

    /** Returns whether the peer had been asked. */
    private boolean sendHeaders(ScriptedPeer peer, int most) {
        List<Message.GetHeaders> requests = peer.heard(Message.GetHeaders.class);
        requests.forEach(
                request -> peer.says(new Message.Headers(source.chain().headersAfter(request.locator(), most))));
        return !requests.isEmpty();
    }

    private void sendBodies(ScriptedPeer peer, int most) {
        for (Message.GetBodies request : peer.heard(Message.GetBodies.class)) {
            peer.says(new Message.Bodies(request.hashes().stream()
                    .limit(most)
                    .map(hash -> new EncodedBody(
                            hash, source.chain().storedBody(hash).orElseThrow()))
                    .toList()));
        }
    }

    private static boolean isAsked(ScriptedPeer peer) {
        return !peer.heard(Message.GetHeaders.class).isEmpty();
    }
}
