package dev.rensa.node.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** What happens in one search, and its bounds. Keys are numbered from 0, and slots are counted from the beginning. */
public final class SearchScene {

    /** The final block after which the search begins. */
    public enum Beginning {
        /** An ordinary block. */
        RUNNING,
        BLOCK_0,
        /** The last block of a restored backup. */
        RESTORE,
        /** The block that has added the changed key. */
        AFTER_ADDING,
        /** The ballots for adding the changed key lack one leader. */
        BEFORE_ADDING,
        /** The ballots for removing the changed key lack one leader. */
        BEFORE_REMOVING
    }

    /** Who loses a volume, and in which order. */
    public enum Losses {
        NONE,
        ONE,
        /** The changed key loses its volume. */
        OF_CHANGED_KEY,
        /** One validator loses its volume twice. */
        TWICE,
        /** A second validator loses its volume after the first has returned. */
        IN_A_ROW
    }

    /** What a scene adds to the usual events. */
    public enum Option {
        /** Certificates arrive before the receiver has reached their slot. Otherwise only final blocks do. */
        AHEAD,
        /** A certificate to finalize can form after those of later slots. */
        LATE_FINALITY,
        /** A leader proposes a block that its voters have as their head already. */
        HEAD_AGAIN,
        /** Blocks after a loss can be dated so late that they are fresh. */
        FRESH_BLOCKS,
        /** The clock of an empty validator is over a minute behind, so that an old block looks fresh. */
        WRONG_CLOCK,
        /** An empty validator has {@code rensa.new-network=true}. */
        NEW_NETWORK,
        /** The liar is honest until the loss, and its answers are true. Then it signs everything. */
        LATE_LEAK,
        /** The liar is honest in the first epoch, whose three validators tolerate no liar. */
        LIES_AFTER_CHANGE
    }

    /**
     * One assignment of the roles to keys.
     *
     * @param losers the key of each loss
     * @param changed the key that is added or removed, or -1
     */
    public record Roles(int liar, List<Integer> losers, int changed) {}

    public final int keys;
    public final Beginning beginning;

    /** Certificates form in so many slots of the first epoch, and in so many slots of the next. */
    public int slots;

    public int laterSlots;

    public Losses losses = Losses.NONE;
    public List<Option> options = List.of();
    private List<Integer> blockSlots = List.of();
    private List<Roles> chosenRoles = List.of();

    SearchScene(int keys, Beginning beginning) {
        this.keys = keys;
        this.beginning = beginning;
    }

    SearchScene slots(int first, int later) {
        slots = first;
        laterSlots = later;
        return this;
    }

    SearchScene slots(int count) {
        return slots(count, 0);
    }

    /** The other slots of the first epoch are only skipped. */
    SearchScene blocksIn(Integer... chosen) {
        blockSlots = List.of(chosen);
        return this;
    }

    SearchScene losing(Losses which) {
        losses = which;
        return this;
    }

    SearchScene with(Option... added) {
        options = List.of(added);
        return this;
    }

    /** Searches only these assignments. Otherwise every key takes every role. */
    SearchScene only(Roles... roles) {
        chosenRoles = List.of(roles);
        return this;
    }

    public boolean has(Option option) {
        return options.contains(option);
    }

    public boolean hasBlocksIn(long slot) {
        return blockSlots.isEmpty() || blockSlots.contains((int) slot);
    }

    public boolean changesValidators() {
        return beginning == Beginning.BEFORE_ADDING || beginning == Beginning.BEFORE_REMOVING;
    }

    public List<Roles> roles() {
        if (!chosenRoles.isEmpty()) {
            return chosenRoles;
        }
        List<Roles> all = new ArrayList<>();
        boolean hasChangedKey = changesValidators() || beginning == Beginning.AFTER_ADDING;
        for (int changed : hasChangedKey ? IntStream.range(0, keys).toArray() : new int[] {-1}) {
            for (int liar = 0; liar < keys; liar++) {
                for (List<Integer> losers : losers(changed)) {
                    if (!losers.contains(liar)) {
                        all.add(new Roles(liar, losers, changed));
                    }
                }
            }
        }
        return all;
    }

    private List<List<Integer>> losers(int changed) {
        List<Integer> others =
                IntStream.range(0, keys).filter(key -> key != changed).boxed().toList();
        return switch (losses) {
            case NONE -> List.of(List.of());
            case ONE -> others.stream().map(List::of).toList();
            case OF_CHANGED_KEY -> List.of(List.of(changed));
            case TWICE -> others.stream().map(key -> List.of(key, key)).toList();
            case IN_A_ROW ->
                others.stream()
                        .flatMap(first -> others.stream()
                                .filter(second -> !second.equals(first))
                                .map(second -> List.of(first, second)))
                        .toList();
        };
    }
}
