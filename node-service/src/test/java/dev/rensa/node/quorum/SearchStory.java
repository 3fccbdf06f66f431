package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchLedger.Statement;
import dev.rensa.node.quorum.SearchLife.Run;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tells a history in words: first the certificates and losses in their order, and then the steps of each validator. A
 * test can replay it in the simulation, as {@code ForkStoriesTest} does.
 */
final class SearchStory {

    private SearchStory() {}

    static String of(SearchHistory possible) {
        SearchHistory history = chooseRuns(possible);
        StringBuilder words = new StringBuilder("\nValidator " + history.roles().liar())
                .append(" is malicious, with the options " + history.scene().options + ".")
                .append(" The leader of slot s is the validator at place s mod n of its epoch.")
                .append("\n\"block 3A/5/2\" is the variant A at height 3, for slot 5, on a parent of slot 2.")
                .append("\nAll begin after ")
                .append(history.ledger().base.link());
        if (history.roles().changed() >= 0) {
            words.append(", and epoch 0 adds or removes validator ")
                    .append(history.roles().changed());
        }
        words.append(":");
        for (int place = 0; place <= history.certificates().size(); place++) {
            for (int loss = 0; loss < history.losses().size(); loss++) {
                if (history.losses().get(loss).after() == place) {
                    words.append("\n  validator " + history.roles().losers().get(loss) + " loses its volume");
                }
            }
            if (place < history.certificates().size()) {
                words.append("\n  a quorum votes to ")
                        .append(history.certificates().get(place));
            }
        }
        history.lives().forEach(life -> words.append(stepsOf(life, history.ledger())));
        return words.toString();
    }

    /** Leaves each life its shortest run that fits the others. */
    private static SearchHistory chooseRuns(SearchHistory possible) {
        SearchHistory history = possible;
        for (SearchLife life : possible.lives()) {
            Predicate<SearchDebt> hasRoom = history.roomFor(life);
            Run chosen = life.runs().stream()
                    .filter(run -> hasRoom.test(run.debt()))
                    .min(Comparator.comparingInt(run -> stepsOf(run).size()))
                    .orElseThrow();
            history = history.replace(life, life.with(List.of(chosen)));
        }
        return history;
    }

    private static String stepsOf(SearchLife life, SearchLedger ledger) {
        StringBuilder words = new StringBuilder("\nValidator " + life.key())
                .append(life.loss() < 0 ? ":" : ", on a new volume:")
                .append("\n  starts")
                .append(votes(ledger.statements(life.states().firstVotes)));
        for (SearchStates.Step step : stepsOf(life.runs().getFirst())) {
            words.append("\n  ").append(step.input().inWords()).append(votes(step.statements()));
        }
        return words.toString();
    }

    private static Deque<SearchStates.Step> stepsOf(Run last) {
        Deque<SearchStates.Step> steps = new ArrayDeque<>();
        for (Run run = last; run.step() != null; run = run.before()) {
            steps.push(run.step());
        }
        return steps;
    }

    private static String votes(List<Statement> cast) {
        return cast.stream().map(vote -> ", and votes to " + vote).reduce("", String::concat);
    }
}
