package dev.rensa.node.quorum;

import dev.rensa.node.quorum.SearchLedger.Statement;
import dev.rensa.node.quorum.SearchLedger.Variant;
import dev.rensa.node.quorum.SearchLife.Run;
import dev.rensa.node.quorum.SearchReplica.View;
import dev.rensa.node.quorum.SearchScene.Option;
import dev.rensa.node.quorum.SearchScene.Roles;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.quorum.VoteKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The certificates that have formed and the volumes that were lost, with all that each honest key can have done.
 *
 * @param lives a key that has lost volumes has several, oldest first
 */
record SearchHistory(
        SearchScene scene,
        SearchLedger ledger,
        Roles roles,
        List<Statement> certificates,
        List<Loss> losses,
        List<SearchLife> lives) {

    /** More than there are different positions at one loss. */
    private static final int MAX_POSITIONS = 32;

    /** What a validator would answer. */
    record Position(long epoch, QuorumMessage.Position answer) {

        static Position of(View view) {
            return new Position(view.head().state().epoch(), view.answer());
        }

        boolean isWithin(Position other) {
            return epoch < other.epoch
                    || (answer.height() <= other.answer.height() && answer.slot() <= other.answer.slot());
        }
    }

    /**
     * A lost volume.
     *
     * @param after how many certificates had formed
     * @param positions all that the other validators can have had at that moment
     */
    record Loss(int after, List<Position> positions) {}

    /** The next certificate forms. Each run has voted for it, votes for it now, or owes it. */
    SearchHistory sign(Statement next) {
        if (certificates.size() == Long.SIZE || next.validators.size() - next.validators.quorum() != 1) {
            throw new IllegalStateException("a debt cannot describe " + next);
        }
        return new SearchHistory(
                scene,
                ledger,
                roles,
                plus(certificates, next),
                losses,
                lives.stream().map(life -> sign(life, next)).toList());
    }

    private SearchLife sign(SearchLife life, Statement next) {
        if (!next.validators.contains(ledger.keys.get(life.key()))) {
            return life;
        }
        // The vote of an ended life was its last step. It could not vote for a block from after the loss.
        boolean mayVoteNow = next.kind == VoteKind.NOTARIZE && !(life.hasEnded() && next.block.variant == Variant.LATE);
        List<Run> runs = new ArrayList<>();
        for (Run run : life.runs()) {
            if (run.hasCast(next)) {
                runs.add(run);
            } else {
                runs.add(run.owing(run.debt().plus(1L << certificates.size())));
                if (mayVoteNow) {
                    notarize(life, run, next).ifPresent(runs::add);
                }
            }
        }
        return life.with(runs);
    }

    /** The run after a proposal, if the validator votes for that block. */
    static Optional<Run> notarize(SearchLife life, Run run, Statement proposal) {
        View view = run.state().view;
        if (view.slot() != proposal.slot || view.head().state().epoch() != proposal.epoch) {
            return Optional.empty();
        }
        return Optional.of(run.then(life.states().step(run.state(), new SearchInput.Propose(proposal))))
                .filter(next -> next.hasCast(proposal));
    }

    /**
     * The next volume is lost. Each other validator notes its position, because its later answers are only higher.
     *
     * @param empty the states of that key on a new volume
     */
    SearchHistory lose(SearchStates empty) {
        List<Position> positions = lives.stream()
                .filter(life -> !life.hasEnded() && life.key() != empty.key)
                .flatMap(life -> life.runs().stream())
                .map(run -> Position.of(run.state().view))
                .distinct()
                .toList();
        List<SearchLife> after = new ArrayList<>();
        for (SearchLife life : lives) {
            if (life.hasEnded() || life.key() == empty.key) {
                after.add(life.ended());
            } else {
                SearchLife noted = (life.loss() < 0 ? life : recovered(life)).map(run -> note(life, run, positions));
                after.add(life.key() == roles.liar() && scene.has(Option.LATE_LEAK) ? noted.ended() : noted);
            }
        }
        after.add(SearchLife.begin(empty, losses.size(), (1L << certificates.size()) - 1));
        return new SearchHistory(
                scene, ledger, roles, certificates, plus(losses, new Loss(certificates.size(), positions)), after);
    }

    /** The runs after which another volume may be lost. Around a change, a vote in the old epoch is not enough. */
    private SearchLife recovered(SearchLife life) {
        return scene.changesValidators()
                ? life.with(life.runs().stream()
                        .filter(run -> run.state().view.history() instanceof VoteHistory.Complete)
                        .toList())
                : returned(life);
    }

    /** The runs in which a validator has voted for a block. */
    SearchLife returned(SearchLife life) {
        Bits forBlocks = statementsThat(each -> each.kind != VoteKind.SKIP);
        return life.with(life.runs().stream()
                .filter(run -> run.cast().intersects(forBlocks))
                .toList());
    }

    private Run note(SearchLife life, Run run, List<Position> positions) {
        Position own = Position.of(run.state().view);
        Bits noted = bitsOf(losses.size(), life.key(), positions, each -> each.isWithin(own));
        // The runs that have followed this one note other positions, so they no longer stand for its future.
        return run.owing(run.debt().plus(noted)).unexplored();
    }

    /** The bits of {@link SearchDebt#answers} for some positions of a sender. */
    Bits bitsOf(int loss, int sender, List<Position> positions, Predicate<Position> which) {
        if (positions.size() > MAX_POSITIONS) {
            throw new IllegalStateException("a debt cannot describe " + positions);
        }
        Bits bits = Bits.NONE;
        for (int place = 0; place < positions.size(); place++) {
            if (which.test(positions.get(place))) {
                bits = bits.with((loss * scene.keys + sender) * MAX_POSITIONS + place);
            }
        }
        return bits;
    }

    Bits statementsThat(Predicate<Statement> condition) {
        Bits found = Bits.NONE;
        for (Statement statement : ledger.statements()) {
            if (condition.test(statement)) {
                found = found.with(statement.id);
            }
        }
        return found;
    }

    SearchHistory with(List<SearchLife> others) {
        return new SearchHistory(scene, ledger, roles, certificates, losses, others);
    }

    SearchHistory replace(SearchLife old, SearchLife life) {
        return with(
                lives.stream().map(each -> each.isOnVolumeOf(old) ? life : each).toList());
    }

    /** Whether one run of each life gives every certificate its quorum, and every counted answer its sender. */
    boolean isPossible() {
        return !debtsBeside(-1).isEmpty();
    }

    /** Tells the debts with which a life can be part of this history. Debts only grow, so no other ever will. */
    Predicate<SearchDebt> roomFor(SearchLife life) {
        List<SearchDebt> others = debtsBeside(life.key());
        List<SearchDebt> sameKey = debtsOf(life.key(), life);
        long led = certificatesLedBy(life.key());
        Map<SearchDebt, Boolean> known = new HashMap<>();
        return debt -> known.computeIfAbsent(
                debt,
                _ -> sameKey.stream()
                        .map(debt::withSameKey)
                        .anyMatch(whole ->
                                (whole.unsigned() & led) == 0 && others.stream().anyMatch(whole::fits)));
    }

    private List<SearchDebt> debtsBeside(int excludedKey) {
        List<SearchDebt> together = List.of(SearchDebt.NONE);
        for (int key = 0; key < scene.keys; key++) {
            if (key != excludedKey) {
                long led = certificatesLedBy(key);
                List<SearchDebt> debts = new ArrayList<>(debtsOf(key, null));
                debts.removeIf(debt -> (debt.unsigned() & led) != 0);
                together = SearchDebt.ofDifferentKeys(together, debts);
            }
        }
        return together;
    }

    /** The least debts of a key's lives, except one. */
    private List<SearchDebt> debtsOf(int key, SearchLife excluded) {
        List<SearchDebt> debts = List.of(SearchDebt.NONE.plus(key == roles.liar() ? ~signedByLying() : -1));
        for (SearchLife life : lives) {
            if (life.key() == key && (excluded == null || !life.isOnVolumeOf(excluded))) {
                debts = SearchDebt.ofSameKey(debts, life.leastDebts());
            }
        }
        return debts;
    }

    /** The certificates that the liar signs whatever the rules say. */
    private long signedByLying() {
        if (scene.has(Option.LATE_LEAK)) {
            return losses.isEmpty() ? 0 : -1L << losses.getFirst().after();
        }
        return scene.has(Option.LIES_AFTER_CHANGE) ? placesOf(each -> each.epoch > 0) : -1;
    }

    private long placesOf(Predicate<Statement> condition) {
        long places = 0;
        for (int place = 0; place < certificates.size(); place++) {
            places |= condition.test(certificates.get(place)) ? 1L << place : 0;
        }
        return places;
    }

    /** Nobody votes to notarize without the leader's vote, so a leader cannot owe such a certificate. */
    private long certificatesLedBy(int key) {
        PublicKey leader = ledger.keys.get(key);
        return placesOf(each -> each.kind == VoteKind.NOTARIZE
                && each.validators.leader(each.slot).equals(leader));
    }

    /** Whether the newest event is a loss. */
    boolean endsWithLoss() {
        return !losses.isEmpty() && losses.getLast().after() == certificates.size();
    }

    Stream<Statement> certificates(VoteKind kind) {
        return certificates.stream().filter(each -> each.kind == kind);
    }

    private static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
