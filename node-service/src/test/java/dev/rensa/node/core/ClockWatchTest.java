package dev.rensa.node.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.core.ClockReport.State;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What follows from this node's clock minus that of each independent peer, in milliseconds. */
class ClockWatchTest {

    private static final long WRONG = 120_000;

    @Test
    void shouldReportNothingIfNoPeerSendsItsTime() {
        ClockReport report = ClockWatch.evaluate(List.of(), 0);

        assertThat(report.state()).isEqualTo(State.UNKNOWN);
        assertThat(report.offsetMillis()).isEmpty();
        assertThat(report.problem()).isEmpty();
    }

    @Test
    void shouldNotBelieveAMinorityHoweverFarOffItIs() {
        assertThat(state(0, WRONG)).isEqualTo(State.AGREES);
        assertThat(state(10, -20, WRONG, Long.MAX_VALUE)).isEqualTo(State.AGREES);
        assertThat(state(10, -20, 5, WRONG, WRONG, WRONG)).isEqualTo(State.AGREES);
    }

    @Test
    void shouldBlameNoClockOnATie() {
        ClockReport report = ClockWatch.evaluate(List.of(-WRONG), 0);

        assertThat(report.state()).isEqualTo(State.DIFFERS);
        assertThat(report.isWrong()).isFalse();
        assertThat(report.problem().orElseThrow()).contains("2 min 0 s behind", "One of them is wrong");
        assertThat(state(0, WRONG, WRONG)).isEqualTo(State.DIFFERS);
        assertThat(state(WRONG, -WRONG)).isEqualTo(State.DIFFERS);
    }

    @Test
    void shouldBelieveAMajority() {
        assertThat(state(WRONG, WRONG)).isEqualTo(State.AHEAD);
        assertThat(state(-WRONG, -2 * WRONG)).isEqualTo(State.BEHIND);
        assertThat(state(0, WRONG, WRONG, WRONG)).isEqualTo(State.AHEAD);
    }

    @Test
    void shouldTolerateTheOffsetThatTheProtocolAllows() {
        assertThat(state(15_000, 15_000, 15_000)).isEqualTo(State.AGREES);
        assertThat(state(15_001, 15_001, 15_001)).isEqualTo(State.AHEAD);
    }

    private static State state(long... offsets) {
        return ClockWatch.evaluate(Arrays.stream(offsets).boxed().toList(), 0).state();
    }
}
