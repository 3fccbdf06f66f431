package dev.rensa.protocol.execution;

import dev.rensa.protocol.state.AccountKey;
import dev.rensa.protocol.state.MixedKeyMap;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.verdict.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Changes on top of a state that stays unchanged. Each entry is read from that state once. For one thread. */
public final class StateOverlay implements StateReader {
    private final StateReader base;
    private final MixedKeyMap<StateKey, Slot> slots = new MixedKeyMap<>(AccountKey.class);

    /** The entries that were overwritten in open scopes, the oldest first. */
    private final List<StateEntry> journal = new ArrayList<>();

    private int openScopes;

    private static final class Slot {
        private StateEntry before;
        private StateEntry now;

        Slot(StateEntry entry) {
            before = entry;
            now = entry;
        }
    }

    public StateOverlay(StateReader base) {
        this.base = base;
    }

    /**
     * Reads entries that will be needed with one call to the underlying state. Keys may repeat. If that call fails, the
     * overlay must be discarded.
     */
    public void preload(List<StateKey> keys) {
        List<StateKey> missing = new ArrayList<>();
        List<Slot> unread = new ArrayList<>();
        for (StateKey key : keys) {
            Slot slot = new Slot(key.absent());
            if (slots.putIfAbsent(key, slot) == null) {
                missing.add(key);
                unread.add(slot);
            }
        }
        List<StateEntry> entries = base.entries(missing);
        for (int i = 0; i < entries.size(); i++) {
            Slot slot = unread.get(i);
            slot.before = entries.get(i);
            slot.now = slot.before;
        }
    }

    @Override
    public StateEntry entry(StateKey key) {
        return slot(key).now;
    }

    /** Replaces the entry with the same key. An empty entry deletes it. */
    public void put(StateEntry entry) {
        Slot slot = slot(entry.stateKey());
        if (openScopes > 0) {
            journal.add(slot.now);
        }
        slot.now = entry;
    }

    /** Runs a step in a scope. All its changes are rolled back if it returns a rejection or throws. Scopes may nest. */
    public Optional<Rejection> atomically(Supplier<Optional<Rejection>> step) {
        int start = journal.size();
        boolean keep = false;
        openScopes++;
        try {
            Optional<Rejection> rejection = step.get();
            keep = rejection.isEmpty();
            return rejection;
        } finally {
            while (!keep && journal.size() > start) {
                StateEntry overwritten = journal.removeLast();
                slot(overwritten.stateKey()).now = overwritten;
            }
            if (--openScopes == 0) {
                journal.clear();
            }
        }
    }

    /** The entries that differ from the underlying state, in no particular order. */
    public List<StateEntry> changed() {
        return changedSlots().map(slot -> slot.now).toList();
    }

    /** The same entries as the underlying state has them. Putting them back undoes all changes. */
    public List<StateEntry> previous() {
        return changedSlots().map(slot -> slot.before).toList();
    }

    private Stream<Slot> changedSlots() {
        return slots.values().filter(slot -> !slot.now.equals(slot.before));
    }

    private Slot slot(StateKey key) {
        Slot slot = slots.get(key);
        if (slot == null) {
            slot = new Slot(base.entry(key));
            slots.putIfAbsent(key, slot);
        }
        return slot;
    }
}
