package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchHistory.Position;
import dev.rensa.node.quorum.SearchLedger.Link;
import dev.rensa.node.quorum.SearchLedger.Statement;
import dev.rensa.node.quorum.SearchLife.Run;
import dev.rensa.node.quorum.SearchReplica.View;
import dev.rensa.node.quorum.SearchScene.Option;
import dev.rensa.node.quorum.SearchStates.State;
import dev.rensa.node.quorum.SearchStates.Step;
import dev.rensa.node.quorum.finality.EpochState;
import dev.rensa.protocol.quorum.VoteKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Continues the runs of one life in every way that a history permits: any of its certificates at any time, timeouts,
 * restarts, downloads and answers. Proposals come in {@link SearchHistory#sign}, when a certificate needs them.
 */
final class SearchRuns {

    private final SearchHistory history;
    private final SearchLife life;
    private final Predicate<SearchDebt> hasRoom;
    private final Consumer<Run> whenFound;
    private final boolean losesVolume;

    /** The votes that no further certificate can need. */
    private final Bits unneeded;

    private final Map<State, Bits> forgotten = new HashMap<>();
    private final Map<State, List<Run>> runs = new LinkedHashMap<>();
    private final Map<State, List<Way>> ways = new HashMap<>();
    private final Deque<Run> open = new ArrayDeque<>();

    /** A step, with the debt that its answers add. */
    private record Way(Step step, Bits answers, boolean usesNewestCertificate) {}

    private SearchRuns(SearchHistory history, SearchLife life, Consumer<Run> whenFound) {
        this.whenFound = whenFound;
        this.history = history;
        this.life = life;
        this.hasRoom = history.roomFor(life);
        this.losesVolume = history.roles().losers().contains(life.key());
        this.unneeded = losesVolume
                ? Bits.NONE
                : history.statementsThat(vote -> !SearchOrder.mayFormLate(history, vote)
                        && history.certificates().stream()
                                .anyMatch(formed -> formed.epoch == vote.epoch && formed.slot > vote.slot));
    }

    /**
     * The life with all its continuations, and without the runs that are impossible or that others cover.
     *
     * @param whenFound gets each new run that is possible, also one that another covers
     */
    static SearchLife explore(SearchHistory history, SearchLife life, Consumer<Run> whenFound) {
        return new SearchRuns(history, life, whenFound).explore();
    }

    private SearchLife explore() {
        List<Run> given = new ArrayList<>(life.runs());
        given.sort(Comparator.comparingInt(run -> Long.bitCount(run.debt().unsigned())));
        for (Run run : given) {
            add(run);
            while (!open.isEmpty()) {
                follow(open.pop());
            }
        }
        return life.with(runs.values().stream().flatMap(List::stream).toList());
    }

    private void add(Run found) {
        if (!hasRoom.test(found.debt())) {
            return;
        }
        if (!found.isExplored()) {
            whenFound.accept(found);
        }
        Run run = found.explored(forgotten.computeIfAbsent(found.state(), this::forgottenIn));
        List<Run> known = runs.computeIfAbsent(run.state(), _ -> new ArrayList<>(2));
        for (Run other : known) {
            if (other.covers(run)) {
                return;
            }
        }
        known.removeIf(run::covers);
        known.add(run);
        if (!life.hasEnded()) {
            open.push(found);
        }
    }

    /** A run keeps the votes that a later step could contradict, also if the validator itself has dropped them. */
    private Bits forgottenIn(State state) {
        EpochState head = state.view.head().state();
        Bits open = history.statementsThat(
                vote -> vote.kind != VoteKind.NOTARIZE && vote.epoch == head.epoch() && vote.slot > head.tipSlot());
        return unneeded.minus(open).minus(state.view.votes());
    }

    private void follow(Run run) {
        for (Way way : ways.computeIfAbsent(run.state(), this::waysFrom)) {
            if (!run.isExplored() || way.usesNewestCertificate) {
                Run next = run.then(way.step);
                add(way.answers.isEmpty() ? next : next.owing(next.debt().plus(way.answers)));
            }
        }
    }

    private List<Way> waysFrom(State state) {
        View view = state.view;
        List<Way> found = new ArrayList<>();
        found.add(way(state, new SearchInput.Restart(), false));
        // A vote beyond the bounds joins no certificate, but a later volume could contradict it.
        if (view.isVoting() && (losesVolume || view.slot() <= SearchOrder.lastSlot(history, view.head()))) {
            found.add(way(state, new SearchInput.Timeout(), false));
        }
        for (Statement certificate : history.certificates()) {
            boolean isNewest = certificate == history.certificates().getLast();
            if (isNews(certificate, view)) {
                found.add(way(state, new SearchInput.Deliver(certificate), isNewest));
            }
            if (certificate.kind == VoteKind.FINALIZE && distance(view, certificate.block) > 0) {
                found.add(way(state, new SearchInput.Download(certificate), isNewest));
            }
        }
        if (view.isAsking() && life.loss() >= 0) {
            found.addAll(answers(state));
        }
        found.removeIf(way -> !SearchStates.isFollowed(way.step));
        return found;
    }

    private Way way(State state, SearchInput input, boolean usesNewestCertificate) {
        return new Way(life.states().step(state, input), Bits.NONE, usesNewestCertificate);
    }

    private boolean isNews(Statement certificate, View view) {
        if (certificate.epoch != view.head().state().epoch()
                || certificate.slot <= view.head().state().tipSlot()
                || view.certificates().contains(certificate.id)) {
            return false;
        }
        boolean movesOn = certificate.kind == VoteKind.FINALIZE
                && (certificate.block == view.head().link() || distance(view, certificate.block) == 1);
        return certificate.slot <= view.slot() || movesOn || history.scene().has(Option.AHEAD);
    }

    /** How many blocks lead from the head to a block; 0 if none do. */
    private static long distance(View view, Link block) {
        Link head = view.head().link();
        return block.at(head.height) == head ? block.height - head.height : 0;
    }

    /** Every set of validators may answer. The liar answers whatever helps, and the others their noted positions. */
    private List<Way> answers(State state) {
        List<Integer> others = IntStream.range(0, history.scene().keys)
                .filter(key -> key != life.key())
                .boxed()
                .toList();
        List<Position> positions = history.losses().get(life.loss()).positions();
        List<Position> unreached = positions.stream()
                .filter(position -> !counts(state, others, position))
                .toList();
        List<Way> found = new ArrayList<>();
        for (int set = 1; set < 1 << others.size(); set++) {
            List<Integer> senders = new ArrayList<>();
            Bits debt = Bits.NONE;
            for (int place = 0; place < others.size(); place++) {
                if ((set >> place & 1) == 1) {
                    senders.add(others.get(place));
                    debt = debt.plus(history.bitsOf(life.loss(), others.get(place), positions, unreached::contains));
                }
            }
            found.add(new Way(
                    life.states().step(state, new SearchInput.Answers(senders, Optional.empty())), debt, false));
        }
        return found;
    }

    /** The real code says whether it counts an answer. A sender in an earlier epoch can follow, and then answer again. */
    private boolean counts(State state, List<Integer> senders, Position position) {
        return position.epoch() < state.view.head().state().epoch()
                || life.states()
                        .step(state, new SearchInput.Answers(senders, Optional.of(position.answer())))
                        .to()
                        .view
                        .isGranted();
    }
}
