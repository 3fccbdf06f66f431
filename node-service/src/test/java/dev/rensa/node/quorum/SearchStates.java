package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchLedger.Statement;
import dev.rensa.node.quorum.SearchReplica.View;
import dev.rensa.node.quorum.SearchResult.Property;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The states of one validator on one volume. The real code takes each step once, and the result is remembered. A
 * validator cannot be copied, so a new {@link SearchReplica} first repeats the steps that led to the state.
 */
final class SearchStates {

    /** All replicas with one view. */
    static final class State {
        final View view;
        private final List<Step> steps = new ArrayList<>();

        /** The steps by which the search came here first and last. The start has no first one. */
        private Step firstWay;

        private Step lastWay;

        private State(View view) {
            this.view = view;
        }
    }

    /** What an input does in a state. */
    record Step(State from, SearchInput input, Bits votes, List<Statement> statements, State to) {}

    final int key;
    final State start;

    /** The votes that it casts at its start. */
    final Bits firstVotes;

    private final SearchScene scene;
    private final SearchLedger ledger;
    private final boolean hasLostVolume;
    private final Map<View, State> states = new LinkedHashMap<>();

    SearchStates(SearchScene scene, SearchLedger ledger, int key, boolean hasLostVolume) {
        this.scene = scene;
        this.ledger = ledger;
        this.key = key;
        this.hasLostVolume = hasLostVolume;
        SearchReplica replica = new SearchReplica(scene, ledger, key, hasLostVolume);
        firstVotes = replica.takeSent();
        start = states.computeIfAbsent(replica.view(), State::new);
    }

    int size() {
        return states.size();
    }

    Step step(State from, SearchInput input) {
        for (Step known : from.steps) {
            if (known.input.equals(input)) {
                return known;
            }
        }
        SearchReplica replica = replay(from.firstWay);
        try {
            replica.take(input);
        } catch (AssertionError e) {
            throw new SearchFault(Property.INVARIANTS, e.getMessage() + inWords(from.firstWay) + line(input));
        }
        Bits votes = replica.takeSent();
        View view = replica.view();
        boolean isNew = !states.containsKey(view);
        State to = states.computeIfAbsent(view, State::new);
        Step step = new Step(from, input, votes, ledger.statements(votes), to);
        if (isNew) {
            to.firstWay = step;
        } else if (isFollowed(step)) {
            to.lastWay = step;
        }
        from.steps.add(step);
        return step;
    }

    /** The view lacks answers that have not sufficed. The search therefore delivers those again, with the others. */
    static boolean isFollowed(Step step) {
        return !(step.input instanceof SearchInput.Answers) || step.to.view.isGranted();
    }

    /** Takes all known steps of each state again, after another way to that state. The results must be the same. */
    void compareWays() {
        for (State state : states.values()) {
            for (Step known : state.lastWay == null ? List.<Step>of() : state.steps) {
                SearchReplica replica = replay(state.lastWay);
                replica.take(known.input);
                if (!replica.takeSent().equals(known.votes) || !replica.view().equals(known.to.view)) {
                    throw new SearchFault(
                            Property.EQUAL_STATES_ACT_ALIKE,
                            "Two ways lead to one view, but not to one state." + inWords(state.firstWay)
                                    + inWords(state.lastWay) + "\nThe results differ when it" + line(known.input));
                }
            }
        }
    }

    private SearchReplica replay(Step last) {
        SearchReplica replica = new SearchReplica(scene, ledger, key, hasLostVolume);
        inputsUpTo(last).forEach(replica::take);
        replica.takeSent();
        return replica;
    }

    private static Deque<SearchInput> inputsUpTo(Step last) {
        Deque<SearchInput> inputs = new ArrayDeque<>();
        for (Step step = last; step != null; step = step.from.firstWay) {
            inputs.push(step.input);
        }
        return inputs;
    }

    private String inWords(Step last) {
        StringBuilder words = new StringBuilder("\nValidator " + key + (hasLostVolume ? ", empty:" : ":"));
        inputsUpTo(last).forEach(input -> words.append(line(input)));
        return words.toString();
    }

    private static String line(SearchInput input) {
        return "\n  " + input.inWords();
    }
}
