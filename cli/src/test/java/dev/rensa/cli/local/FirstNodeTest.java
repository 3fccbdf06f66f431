package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.client.json.JsonObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FirstNodeTest {

    @ParameterizedTest
    @ValueSource(strings = {"member", "refused"})
    void shouldWaitWhileOtherMembersMayBeStarting(String state) {
        assertThatNoException().isThrownBy(() -> FirstNode.requireProspect(status(state, 40)));
    }

    @ParameterizedTest
    @CsvSource({"voted-out, 40, not-a-member", "refused, 100, not-a-member", "member, 100, no-peer"})
    void shouldStopWaitingWhenSomebodyMustAct(String state, long seconds, String code) {
        assertThatThrownBy(() -> FirstNode.requireProspect(status(state, seconds)))
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.code()).isEqualTo(code));
    }

    private static JsonObject status(String state, long seconds) {
        return JsonObject.parse("""
            {"startedAtMillis":0,"timeMillis":%d,"peers":0,"membership":{"state":"%s"}}
            """.formatted(seconds * 1000, state));
    }
}
