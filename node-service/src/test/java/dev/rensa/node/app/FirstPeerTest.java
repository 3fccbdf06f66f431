package dev.rensa.node.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.discovery.Candidate;
import dev.rensa.node.peer.message.PeerAddress;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FirstPeerTest {

    private List<Candidate> candidates = List.of();
    private boolean connected;
    private long nowMillis = 1_000;

    private final FirstPeer firstPeer = new FirstPeer(() -> nowMillis, () -> connected, () -> candidates);

    @Test
    void shouldNotDelayANodeThatKnowsNoOthers() {
        assertThat(firstPeer.isAwaited()).as("it has not looked yet").isTrue();

        firstPeer.searched();

        assertThat(firstPeer.isAwaited()).isFalse();
    }

    @Test
    void shouldWaitALimitedTimeForKnownNodes() {
        candidates = List.of(refused(RejectionReason.UNREACHABLE));
        firstPeer.searched();

        nowMillis += FirstPeer.MAX_WAIT_MILLIS - 1;
        assertThat(firstPeer.isAwaited()).isTrue();
        nowMillis++;
        assertThat(firstPeer.isAwaited()).isFalse();
    }

    @Test
    void shouldNotWaitForNameServersLongerThanForPeers() {
        nowMillis += FirstPeer.MAX_WAIT_MILLIS;

        assertThat(firstPeer.isAwaited()).isFalse();
    }

    @Test
    void shouldBeOverWithTheFirstConnection() {
        candidates = List.of(refused(RejectionReason.TIMED_OUT));
        firstPeer.searched();
        connected = true;
        assertThat(firstPeer.isAwaited()).isFalse();

        connected = false;

        assertThat(firstPeer.isAwaited()).as("who loses a peer stays ready").isFalse();
    }

    /** A node's own address, another network, a cut of the lab: this will be the same in a moment. */
    @ParameterizedTest
    @EnumSource(names = {"SELF_CONNECTION", "WRONG_GENESIS", "NODE_KEY_NOT_ALLOWED", "TLS_FAILED", "CUT_BY_LAB"})
    void shouldNotWaitForNodesThatItCannotConnectTo(RejectionReason reason) {
        candidates = List.of(refused(reason));
        firstPeer.searched();

        assertThat(firstPeer.isAwaited()).isFalse();
    }

    private static Candidate refused(RejectionReason reason) {
        return new Candidate(
                new PeerAddress("10.0.0.1", 7_400),
                "dns",
                Candidate.State.REFUSED,
                Optional.empty(),
                Optional.of(new Rejection(reason, "")),
                OptionalLong.of(1),
                OptionalLong.empty());
    }
}
