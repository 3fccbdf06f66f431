package dev.rensa.node.quorum;

import static dev.rensa.node.chain.AdjustedClock.WINDOW_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.quorum.ReturnModel.Faults;
import dev.rensa.node.quorum.ReturnModel.Outcome;
import dev.rensa.node.quorum.ReturnModel.Rule;
import org.junit.jupiter.api.Test;

/** The rule for a validator that returns without its votes, and weaker ones, in every run of {@link ReturnModel}. */
public class ReturnModelTest {

    private static final Rule RULE = new Rule(
            VotingPermit.neededAnswers(ReturnModel.VALIDATORS, false),
            VotingPermit.neededAnswers(ReturnModel.VALIDATORS, true),
            VotingPermit.WAIT_SLOTS);

    private static final Faults LIAR = new Faults(true, WINDOW_MILLIS);

    /** An old block then looks fresh. */
    private static final Faults WRONG_CLOCK = new Faults(false, WINDOW_MILLIS + 1);

    @Test
    void shouldNeitherForkNorWaitForALiar() {
        assertThat(ReturnModel.explore(RULE, LIAR)).isEqualTo(Outcome.RETURNS);
    }

    @Test
    void shouldNotForkWithAWrongClock() {
        assertThat(ReturnModel.explore(RULE, WRONG_CLOCK)).isEqualTo(Outcome.RETURNS);
    }

    @Test
    void shouldForkUnderEachWeakerRule() {
        assertThat(ReturnModel.explore(new Rule(RULE.answers(), RULE.answersIfFresh(), RULE.waitSlots() - 1), LIAR))
                .isEqualTo(Outcome.FORKS);
        assertThat(ReturnModel.explore(new Rule(RULE.answers() - 1, RULE.answersIfFresh(), RULE.waitSlots()), LIAR))
                .isEqualTo(Outcome.FORKS);
        assertThat(ReturnModel.explore(
                        new Rule(RULE.answers(), RULE.answersIfFresh() - 1, RULE.waitSlots()), WRONG_CLOCK))
                .isEqualTo(Outcome.FORKS);
    }

    /** These are two faults at once, which four validators do not tolerate. */
    @Test
    void shouldForkWithALiarAndAWrongClock() {
        assertThat(ReturnModel.explore(RULE, new Faults(true, WRONG_CLOCK.clockBehindMillis())))
                .isEqualTo(Outcome.FORKS);
    }

    @Test
    void shouldWaitForALiarIfFreshBlocksDoNotCount() {
        assertThat(ReturnModel.explore(new Rule(RULE.answers(), RULE.answers(), RULE.waitSlots()), LIAR))
                .isEqualTo(Outcome.WAITS);
    }
}
