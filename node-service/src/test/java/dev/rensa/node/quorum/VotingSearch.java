package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchLedger.Statement;
import dev.rensa.node.quorum.SearchResult.Fault;
import dev.rensa.node.quorum.SearchResult.Property;
import dev.rensa.node.quorum.SearchScene.Option;
import dev.rensa.node.quorum.SearchScene.Roles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Visits every <i>history</i> of a scene: each list of certificates that the product's validators can sign together
 * with a liar, and each moment in it at which a volume can be lost. The search is bounded, and it is no proof.
 * docs/internals/voting-search.md says what it leaves out. {@link SearchLoader} runs it.
 *
 * <p>Validators affect each other only by proposals, certificates and answers, and the liar signs everything. So the
 * search keeps the runs of each validator apart, and never lists their combinations.
 *
 * <p>Example: validator 3 lies, and the history is "notarize A in slot 1".
 *
 * <ol>
 *   <li>{@link SearchRuns} finds all that validator 0 can have done. In one run it has voted to finalize A. In another
 *       it has timed out first, and has voted to skip. In a third it has heard nothing. The same holds for 1 and 2.
 *   <li>{@link SearchOrder} names the certificates that could come next, such as "skip slot 1".
 *   <li>{@link SearchHistory#sign} gives each run without that vote a {@link SearchDebt debt}. The longer history is
 *       possible if there is one run of each validator, and no two of them owe the same certificate.
 *   <li>{@link SearchProperties} checks it, and the search goes on from there. "Finalize A in slot 1" is now
 *       impossible: two honest validators have voted to skip, so both would owe that certificate.
 * </ol>
 */
public final class VotingSearch {

    private final SearchScene scene;
    private final Set<Property> properties;

    /** The real code does not know which validator lies, so all assignments of the roles share its steps. */
    private final Map<Integer, SearchLedger> ledgers = new HashMap<>();

    private final Map<List<Object>, SearchStates> states = new HashMap<>();

    private long histories;
    private long returns;

    private VotingSearch(SearchScene scene, Set<Property> properties) {
        this.scene = scene;
        this.properties = properties;
    }

    /** Searches until the first broken property, or to the end. */
    public static SearchResult run(SearchScene scene, Set<Property> properties) {
        VotingSearch search = new VotingSearch(scene, properties);
        Optional<Fault> fault = Optional.empty();
        try {
            scene.roles().forEach(roles -> search.visit(search.begin(roles)));
            if (properties.contains(Property.EQUAL_STATES_ACT_ALIKE)) {
                search.states.values().forEach(SearchStates::compareWays);
            }
        } catch (SearchFault found) {
            fault = Optional.of(found.fault());
        }
        long count =
                search.states.values().stream().mapToLong(SearchStates::size).sum();
        return new SearchResult(search.histories, search.returns, count, fault);
    }

    private SearchHistory begin(Roles roles) {
        SearchLedger ledger = ledgers.computeIfAbsent(roles.changed(), changed -> new SearchLedger(scene, changed));
        List<SearchLife> lives = new ArrayList<>();
        for (int key = 0; key < scene.keys; key++) {
            if (key != roles.liar() || scene.has(Option.LATE_LEAK) || scene.has(Option.LIES_AFTER_CHANGE)) {
                lives.add(SearchLife.begin(statesOf(ledger, key, false), -1, 0));
            }
        }
        return new SearchHistory(scene, ledger, roles, List.of(), List.of(), lives);
    }

    private SearchStates statesOf(SearchLedger ledger, int key, boolean hasLostVolume) {
        return states.computeIfAbsent(
                List.of(ledger, key, hasLostVolume), _ -> new SearchStates(scene, ledger, key, hasLostVolume));
    }

    private void checkStep(SearchHistory history, SearchLife life, SearchLife.Run run) {
        if (properties.contains(Property.NO_CONTRADICTION)) {
            SearchProperties.checkLastStep(history, life, run);
        }
    }

    private void visit(SearchHistory unexplored) {
        if (!unexplored.isPossible()) {
            return;
        }
        histories++;
        if (properties.contains(Property.ONE_FINAL_BLOCK_PER_HEIGHT)) {
            SearchProperties.checkOneFinalBlockPerHeight(unexplored);
        }
        if (properties.contains(Property.FINAL_BLOCKS_ARE_ACCEPTED)) {
            SearchProperties.checkFinalBlocksAreAccepted(unexplored);
        }
        SearchHistory history = unexplored.with(unexplored.lives().stream()
                .map(life -> SearchRuns.explore(unexplored, life, run -> checkStep(unexplored, life, run)))
                .toList());
        if (properties.contains(Property.NO_CONTRADICTION)) {
            SearchProperties.checkLostVotes(history);
        }
        List<Integer> losers = history.roles().losers();
        if (history.losses().size() < losers.size()) {
            visit(history.lose(
                    statesOf(history.ledger(), losers.get(history.losses().size()), true)));
        } else if (!losers.isEmpty()
                && !history.returned(history.lives().getLast()).runs().isEmpty()) {
            returns++;
        }
        for (Statement next : SearchOrder.candidates(history)) {
            visit(history.sign(next));
        }
    }
}
