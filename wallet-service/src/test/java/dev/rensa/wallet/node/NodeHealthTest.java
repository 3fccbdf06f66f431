package dev.rensa.wallet.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.standstill.StandstillView;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NodeHealthTest {

    private final NodeHealth healthy = node("validator", 9, "validators-not-voting");
    private final NodeHealth emptied = node("validator", 9, "votes-lost");

    @Test
    void shouldNameTheCauseAlthoughAFollowerOrAStoppedValidatorHasNoticedNothing() {
        NodeHealth stopped = node("validator", 9, null).left(NodeState.UNREACHABLE, "it does not answer");

        assertThat(NodeHealth.standstillOf(List.of(node("follower", 9, null), stopped, healthy, emptied)))
                .map(StandstillView::code)
                .contains("votes-lost");
    }

    @Test
    void shouldNotTakeOneStuckNodeForAStandstillOfTheNetwork() {
        assertThat(NodeHealth.standstillOf(List.of(emptied, node("validator", 9, null))))
                .isEmpty();
        assertThat(NodeHealth.standstillOf(List.of(emptied, node("follower", 10, null))))
                .isEmpty();
    }

    @Test
    void shouldConfirmNoStandstillThatOnlyAnotherNodeClaims() {
        NodeHealth own = node("follower", 9, null);

        assertThat(isConfirmed(own, emptied)).isFalse();
        assertThat(isConfirmed(node("validator", 9, null), node("validator", 10, "votes-lost")))
                .isFalse();
        assertThat(isConfirmed(emptied, node("validator", 10, null))).isFalse();
        assertThat(isConfirmed(own.left(NodeState.UNREACHABLE, "it does not answer"), emptied))
                .isTrue();
    }

    @Test
    void shouldConfirmNoStandstillForOneWrongClock() {
        NodeHealth own = node("validator", 9, "clocks-disagree");

        assertThat(isConfirmed(own)).isFalse();
        assertThat(isConfirmed(own, healthy)).isTrue();
    }

    private static boolean isConfirmed(NodeHealth... nodes) {
        return NodeHealth.isStandstillConfirmed(List.of(nodes));
    }

    private static NodeHealth node(String role, long height, @Nullable String code) {
        Map<String, Object> fields = new HashMap<>(Map.of("role", role, "height", height));
        if (code != null) {
            fields.put("standstill", Map.of("code", code, "message", "It waits."));
        }
        StatusView status = new ObjectMapper().convertValue(fields, StatusView.class);
        return new NodeHealth("http://127.0.0.1:8081", NodeState.IN_USE, null, status, BigInteger.ONE, 0);
    }
}
