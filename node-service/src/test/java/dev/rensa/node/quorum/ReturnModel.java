package dev.rensa.node.quorum;

import static dev.rensa.node.chain.AdjustedClock.WINDOW_MILLIS;

import dev.rensa.node.quorum.time.TimeRules;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.quorum.Validators;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Visits every state of four validators in four slots, while one of them loses its votes and returns.
 *
 * <p>A validator has one vote per slot, and a quorum for a block ends the slot. Two quorums in one slot are a fork. Each
 * slot has an old block, and a new one that is dated too late for any vote before the loss. Messages take any time, so
 * the returning validator may know only the first slots. The answers are those of the moment of the loss, because later
 * ones are only higher. Changes of the validators and the first start are not part of the model.
 */
final class ReturnModel {

    static final Validators VALIDATORS = new Validators(IntStream.rangeClosed(1, 4)
            .mapToObj(number -> PrivateKey.of(HexFormat.of().parseHex("%064x".formatted(number)))
                    .publicKey())
            .toList());

    private static final int SLOTS = 4;

    /** Validators 0 and 1 are honest. This one signs everything, at the latest after the return. */
    private static final int SUSPECT = 2;

    private static final int RETURNING = 3;
    private static final int OLD = 0;
    private static final int NEW = 1;

    /** The loss is at time 0. A voter's clock may be a minute ahead, and it accepts a block a minute ahead of that. */
    private static final long LATEST_OLD_MILLIS = 2 * WINDOW_MILLIS;

    private static final long END_MILLIS = 10 * WINDOW_MILLIS;

    /** How many answers the returning validator needs, and how many slots after its current one it votes. */
    record Rule(int answers, int answersIfFresh, int waitSlots) {}

    /** Whether the suspect lies from the start, and how late the clock of the returning validator is. */
    record Faults(boolean hasLiar, long clockBehindMillis) {}

    enum Outcome {
        /** No run has a fork, and each new final block lets the validator return without the suspect's answer. */
        RETURNS,
        WAITS,
        FORKS
    }

    private enum Phase {
        BEFORE,
        WAITING,
        RETURNED
    }

    /**
     * One moment of a run.
     *
     * @param votes one bit per slot, block and validator
     * @param answers four bits per validator, while the returning one waits
     * @param nextSlot the lowest slot in which the returning validator may vote
     */
    private record State(Phase phase, long votes, int answers, int nextSlot) {}

    private final Rule rule;
    private final Faults faults;
    private final Set<State> seen = new HashSet<>();
    private final Deque<State> open = new ArrayDeque<>();
    private boolean waits;

    private ReturnModel(Rule rule, Faults faults) {
        this.rule = rule;
        this.faults = faults;
    }

    static Outcome explore(Rule rule, Faults faults) {
        return new ReturnModel(rule, faults).explore();
    }

    private Outcome explore() {
        visit(new State(Phase.BEFORE, faults.hasLiar() ? allVotesOf(SUSPECT) : 0, 0, 1));
        while (!open.isEmpty()) {
            State state = open.pop();
            int ended = 0;
            while (ended < SLOTS && (isFinal(state, ended + 1, OLD) || isFinal(state, ended + 1, NEW))) {
                ended++;
                if (isFinal(state, ended, OLD) && isFinal(state, ended, NEW)) {
                    return Outcome.FORKS;
                }
            }
            vote(state, Math.min(SLOTS, ended + 1));
            if (state.phase() == Phase.BEFORE) {
                lose(state);
            } else if (state.phase() == Phase.WAITING) {
                permit(state, ended);
            }
        }
        return waits ? Outcome.WAITS : Outcome.RETURNS;
    }

    private void vote(State state, int lastSlot) {
        int lastBlock = state.phase() == Phase.BEFORE ? OLD : NEW;
        for (int validator = 0; validator <= RETURNING; validator++) {
            boolean isReturning = validator == RETURNING;
            int firstSlot = isReturning ? state.nextSlot() : newestVote(state, validator) + 1;
            for (int slot = firstSlot; slot <= lastSlot; slot++) {
                for (int block = OLD; block <= lastBlock; block++) {
                    long votes = state.votes() | bit(slot, block, validator);
                    visit(new State(state.phase(), votes, state.answers(), isReturning ? slot + 1 : state.nextSlot()));
                }
            }
        }
    }

    private void lose(State state) {
        int answers = 0;
        for (int validator = 0; validator < RETURNING; validator++) {
            boolean lies = validator == SUSPECT && faults.hasLiar();
            answers |= (lies ? 0 : newestVote(state, validator)) << (4 * validator);
        }
        visit(new State(Phase.WAITING, state.votes(), answers, SLOTS + 1));
    }

    /** The returning validator may take any final block for the newest one. */
    private void permit(State state, int ended) {
        for (int known = 0; known <= ended; known++) {
            int current = known + 1;
            boolean isNew = known > 0 && isFinal(state, known, NEW);
            boolean isFresh = known > 0
                    && TimeRules.isFresh(
                            RulesVersion.ASSETS,
                            LATEST_OLD_MILLIS + (isNew ? 1 : 0),
                            -faults.clockBehindMillis(),
                            END_MILLIS);
            int needed = isFresh ? rule.answersIfFresh() : rule.answers();
            if (answersUpTo(state, current, RETURNING) >= needed && current + rule.waitSlots() <= SLOTS) {
                visit(new State(Phase.RETURNED, state.votes() | allVotesOf(SUSPECT), 0, current + rule.waitSlots()));
            }
            waits |= isNew && known == ended && answersUpTo(state, current, SUSPECT) < needed;
        }
    }

    /** Counts among the first validators. */
    private static int answersUpTo(State state, int slot, int validators) {
        int count = 0;
        for (int validator = 0; validator < validators; validator++) {
            count += ((state.answers() >> (4 * validator)) & 0xf) <= slot ? 1 : 0;
        }
        return count;
    }

    private void visit(State state) {
        if (seen.add(state)) {
            open.push(state);
        }
    }

    private static boolean isFinal(State state, int slot, int block) {
        return Long.bitCount(state.votes() & (0xf * bit(slot, block, 0))) >= VALIDATORS.quorum();
    }

    private static int newestVote(State state, int validator) {
        return Math.ceilDiv(Long.SIZE - Long.numberOfLeadingZeros(state.votes() & allVotesOf(validator)), 8);
    }

    private static long allVotesOf(int validator) {
        return 0x1111_1111L << validator;
    }

    private static long bit(int slot, int block, int validator) {
        return 1L << (8 * (slot - 1) + 4 * block + validator);
    }
}
