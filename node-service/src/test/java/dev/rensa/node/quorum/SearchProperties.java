package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchLedger.Head;
import dev.rensa.node.quorum.SearchLedger.Statement;
import dev.rensa.node.quorum.SearchLedger.Variant;
import dev.rensa.node.quorum.SearchLife.Run;
import dev.rensa.node.quorum.SearchReplica.View;
import dev.rensa.node.quorum.SearchResult.Property;
import dev.rensa.node.quorum.SearchStates.State;
import dev.rensa.protocol.quorum.VoteKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the properties of one history. Each check throws a {@link SearchFault}. */
final class SearchProperties {

    private SearchProperties() {}

    static void checkOneFinalBlockPerHeight(SearchHistory history) {
        List<Statement> finals = history.certificates(VoteKind.FINALIZE).toList();
        for (Statement one : finals) {
            for (Statement other : finals) {
                if (one.block.height <= other.block.height && other.block.at(one.block.height) != one.block) {
                    throw fault(
                            Property.ONE_FINAL_BLOCK_PER_HEIGHT,
                            "Both " + one.block + " and " + other.block + " are final.",
                            history);
                }
            }
        }
    }

    /** The product's check of headers gets each final block after each certificate of its parent. */
    static void checkFinalBlocksAreAccepted(SearchHistory history) {
        SearchLedger ledger = history.ledger();
        List<Head> heads = new ArrayList<>(List.of(ledger.base));
        for (Statement finality : history.certificates(VoteKind.FINALIZE)
                .sorted(Comparator.comparingLong(each -> each.block.height))
                .toList()) {
            for (Head head : List.copyOf(heads)) {
                if (finality.block.parent == head.link()) {
                    heads.add(ledger.after(head, finality)
                            .orElseThrow(() -> fault(
                                    Property.FINAL_BLOCKS_ARE_ACCEPTED,
                                    "A node refuses the certificate to " + finality + ", if the parent became final in"
                                            + " slot " + head.state().tipSlot() + ".",
                                    history)));
                }
            }
        }
    }

    /** Compares the votes of a run's last step with its earlier ones. */
    static void checkLastStep(SearchHistory history, SearchLife life, Run run) {
        for (Statement vote :
                run.step() == null ? List.<Statement>of() : run.step().statements()) {
            if (run.before().cast().intersects(vote.contradicting)) {
                throw contradiction(vote, life, history.replace(life, life.with(List.of(run))));
            }
        }
    }

    /** Compares the votes of one key on different volumes. */
    static void checkLostVotes(SearchHistory history) {
        for (SearchLife life : history.lives()) {
            for (SearchLife earlier : history.lives()) {
                if (earlier.key() == life.key() && earlier.loss() < life.loss()) {
                    compare(history, earlier, life);
                }
            }
        }
    }

    private static void compare(SearchHistory history, SearchLife earlier, SearchLife later) {
        SearchLife next = withProposals(history, later, Variant.B);
        Bits votes = next.possibleVotes();
        if (votes.isEmpty()) {
            return;
        }
        SearchLife lost = withProposals(history, earlier, Variant.A);
        Bits lostVotes = lost.possibleVotes();
        for (Statement vote : history.ledger().statements(votes)) {
            if (lostVotes.intersects(vote.contradicting)) {
                List<Run> before = lost.runs().stream()
                        .filter(run -> run.cast().intersects(vote.contradicting))
                        .toList();
                List<Run> after =
                        next.runs().stream().filter(run -> run.hasCast(vote)).toList();
                SearchHistory both = history.replace(earlier, lost.with(before)).replace(later, next.with(after));
                if (both.isPossible()) {
                    throw contradiction(vote, later, both);
                }
            }
        }
    }

    /** Adds the votes for a new block that no certificate needs. A leader may have proposed one to this key alone. */
    private static SearchLife withProposals(SearchHistory history, SearchLife life, Variant variant) {
        SearchLedger ledger = history.ledger();
        Map<State, Statement> proposals = new HashMap<>();
        List<Run> runs = new ArrayList<>(life.runs());
        for (Run run : life.runs()) {
            View view = run.state().view;
            if (view.isVoting()) {
                Statement proposal = proposals.computeIfAbsent(
                        run.state(),
                        _ -> ledger.statement(
                                view.head().state(),
                                view.slot(),
                                VoteKind.NOTARIZE,
                                ledger.child(view.head().link(), view.slot(), variant)));
                Optional<Run> voted = SearchHistory.notarize(life, run, proposal);
                voted.ifPresent(runs::add);
            }
        }
        return life.with(runs);
    }

    private static SearchFault contradiction(Statement vote, SearchLife life, SearchHistory history) {
        return fault(
                Property.NO_CONTRADICTION,
                "Validator " + life.key() + " contradicts itself with its vote to " + vote + ".",
                history);
    }

    private static SearchFault fault(Property property, String what, SearchHistory history) {
        return new SearchFault(property, what + SearchStory.of(history));
    }
}
