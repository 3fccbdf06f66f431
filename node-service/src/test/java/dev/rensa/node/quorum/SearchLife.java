package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchLedger.Statement;
import dev.rensa.node.quorum.SearchStates.State;
import dev.rensa.node.quorum.SearchStates.Step;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * All that one key can have done on one volume, under one history.
 *
 * @param loss the number of the loss with which this life began, from 0; -1 for the first volume
 * @param hasEnded whether the volume is lost. Its votes still count
 * @param leastDebts those of its runs
 */
record SearchLife(SearchStates states, int loss, boolean hasEnded, List<Run> runs, List<SearchDebt> leastDebts) {

    /**
     * One sequence of steps.
     *
     * @param cast its votes. A validator that keeps its volume forgets those that can matter no more
     * @param step its last step, after the run {@code before}. Both are null at the start
     * @param isExplored whether all inputs but the newest certificate have been tried after it
     */
    record Run(State state, Bits cast, SearchDebt debt, Run before, Step step, boolean isExplored) {

        Run then(Step next) {
            return new Run(next.to(), cast.plus(next.votes()), debt, this, next, false);
        }

        Run owing(SearchDebt more) {
            return new Run(state, cast, more, before, step, isExplored);
        }

        Run explored(Bits forgotten) {
            return new Run(state, cast.minus(forgotten), debt, before, step, true);
        }

        Run unexplored() {
            return new Run(state, cast, debt, before, step, false);
        }

        boolean hasCast(Statement vote) {
            return cast.contains(vote.id);
        }

        /** Whether another run in the same state can do nothing that this one cannot. */
        boolean covers(Run other) {
            return debt.isWithin(other.debt) && cast.containsAll(other.cast);
        }
    }

    /** A life that begins after some certificates, which it has not signed. */
    static SearchLife begin(SearchStates states, int loss, long earlierCertificates) {
        SearchDebt debt = SearchDebt.NONE.plus(earlierCertificates);
        Run run = new Run(states.start, states.firstVotes, debt, null, null, false);
        return new SearchLife(states, loss, false, List.of(run), List.of(debt));
    }

    int key() {
        return states.key;
    }

    boolean isOnVolumeOf(SearchLife other) {
        return key() == other.key() && loss == other.loss;
    }

    SearchLife with(List<Run> others) {
        return new SearchLife(
                states,
                loss,
                hasEnded,
                others,
                SearchDebt.least(others.stream().map(Run::debt).toList()));
    }

    SearchLife map(UnaryOperator<Run> change) {
        return with(runs.stream().map(change).toList());
    }

    SearchLife ended() {
        return new SearchLife(states, loss, true, runs, leastDebts);
    }

    /** The votes that some run has cast. */
    Bits possibleVotes() {
        Bits votes = Bits.NONE;
        for (Run run : runs) {
            votes = votes.plus(run.cast);
        }
        return votes;
    }
}
