package dev.rensa.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.CafeChain;
import dev.rensa.node.chain.state.BackgroundWork;
import dev.rensa.node.chain.state.CheckpointState;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.peer.message.Message;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A download that takes longer than the chain keeps its state. */
class HeldStatesTest {
    private static final long INTERVAL = CafeChain.GENESIS.checkpointInterval();

    private final CafeChain cafe = new CafeChain(new InMemoryStorage()).story().growTo(2 * INTERVAL);
    private final StoryTimers timers = new StoryTimers(0);
    private final SnapshotServer server = new SnapshotServer(cafe.chain(), timers, BackgroundWork.AT_ONCE);
    private final JoinStranger peer = new JoinStranger(1);

    @Test
    void shouldServeAnOldStateUntilNobodyAsksForIt() {
        CheckpointState state = beginDownload(peer);
        passCheckpoints(3);

        timers.pass(HeldStates.PERIOD_MILLIS - 1);
        assertThat(isServed(state)).isTrue();
        timers.pass(2 * HeldStates.PERIOD_MILLIS);

        assertThat(state.buckets(0, 1, 1)).as("the closed state").isEmpty();
        assertThat(isServed(state)).isFalse();
    }

    @Test
    void shouldNotKeepAStateForEverForAPeerThatKeepsAsking() {
        CheckpointState state = beginDownload(peer);
        passCheckpoints(3);

        for (int period = 0; period < HeldStates.MAX_PERIODS; period++) {
            assertThat(isServed(state)).isTrue();
            timers.pass(HeldStates.PERIOD_MILLIS);
        }

        assertThat(isServed(state)).isFalse();
    }

    @Test
    void shouldKeepTheEarlierDownloadsWhenTooManyBegin() {
        List<CheckpointState> states = IntStream.rangeClosed(0, HeldStates.MAX_HELD)
                .mapToObj(other -> beginDownload(new JoinStranger(2 + other)))
                .toList();
        passCheckpoints(3);

        assertThat(states).filteredOn(this::isServed).isEqualTo(states.subList(0, HeldStates.MAX_HELD));
    }

    @Test
    void shouldKeepOnlyTheStateThatAPeerAskedForLastAlsoOnANewConnection() {
        CheckpointState first = beginDownload(peer);
        server.disconnected(peer.key());
        List<CheckpointState> states = List.of(first, beginDownload(peer));
        passCheckpoints(3);

        assertThat(states).filteredOn(this::isServed).containsExactly(states.getLast());
    }

    @Test
    void shouldKeepAStateWhileABackupAsksForIt() {
        CheckpointState state = server.stateAt(INTERVAL).orElseThrow();
        server.keepFor(peer.key(), state);

        passCheckpoints(3);

        assertThat(cafe.chain().statePage(INTERVAL, new byte[0])).isEmpty();
        assertThat(server.stateAt(INTERVAL).flatMap(kept -> kept.page(new byte[0], 1)))
                .isPresent();
        timers.pass(2 * HeldStates.PERIOD_MILLIS);
        assertThat(server.stateAt(INTERVAL)).isEmpty();
    }

    private CheckpointState beginDownload(JoinStranger from) {
        passCheckpoints(1);
        CheckpointState state = cafe.chain().committedStates().getFirst().state();
        assertThat(isServed(from, state)).isTrue();
        return state;
    }

    private void passCheckpoints(int count) {
        cafe.growTo(cafe.chain().head().height() + count * INTERVAL);
    }

    private boolean isServed(CheckpointState state) {
        return isServed(peer, state);
    }

    private boolean isServed(JoinStranger from, CheckpointState state) {
        server.asked(from, new Message.GetStateChunk(state.block(), 0, 1, 0));
        return !((Message.StateChunk) from.takeTruth()).buckets().isEmpty();
    }
}
