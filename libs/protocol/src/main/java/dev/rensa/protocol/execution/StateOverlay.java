package dev.rensa.protocol.execution;

import dev.rensa.protocol.state.AccountKey;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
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
import org.jspecify.annotations.Nullable;

/**
 * Changes on top of a state that stays unchanged. Each entry is read from that state once, and only when its value is
 * needed. A trial whose changes are discarded therefore never reads the lots of recipients. For one thread.
 */
public final class StateOverlay implements StateReader {
    private final StateReader base;
    private final MixedKeyMap<StateKey, Slot> slots = new MixedKeyMap<>(AccountKey.class);

    /** What was overwritten in open scopes, the oldest first. */
    private final List<Overwritten> journal = new ArrayList<>();

    private int openScopes;

    private static final class Slot {
        private final StateKey key;

        /** The entry of the underlying state, once it is read. */
        private @Nullable StateEntry before;

        /** Null while the entry is {@link #before} with {@link #credit} added. */
        private @Nullable StateEntry now;

        private long credit;

        Slot(StateKey key) {
            this.key = key;
        }
    }

    private record Overwritten(Slot slot, @Nullable StateEntry now, long credit) {}

    public StateOverlay(StateReader base) {
        this.base = base;
    }

    /** Reads entries that will be needed with one call to the underlying state. Keys may repeat. */
    public void preload(List<StateKey> keys) {
        List<Slot> added = new ArrayList<>();
        for (StateKey key : keys) {
            Slot slot = new Slot(key);
            if (slots.putIfAbsent(key, slot) == null) {
                added.add(slot);
            }
        }
        read(added);
    }

    @Override
    public StateEntry entry(StateKey key) {
        return now(slot(key));
    }

    /** Replaces the entry with the same key. An empty entry deletes it. */
    public void put(StateEntry entry) {
        change(entry.stateKey()).now = entry;
    }

    /**
     * Adds to a lot without reading it. The caller has checked that it covers a negative amount. It cannot overflow,
     * because all issues of its asset together do not.
     */
    void add(LotKey lot, long amount) {
        Slot slot = change(lot);
        if (slot.now == null) {
            slot.credit = Math.addExact(slot.credit, amount);
        } else {
            slot.now = plus(slot.now, amount);
        }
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
                Overwritten last = journal.removeLast();
                last.slot().now = last.now();
                last.slot().credit = last.credit();
            }
            if (--openScopes == 0) {
                journal.clear();
            }
        }
    }

    /** The entries that differ from the underlying state, in no particular order. */
    public List<StateEntry> changed() {
        return changedSlots().map(this::now).toList();
    }

    /** The same entries as the underlying state has them. Putting them back undoes all changes. */
    public List<StateEntry> previous() {
        return changedSlots().map(this::before).toList();
    }

    private Stream<Slot> changedSlots() {
        readRemaining();
        return slots.values().filter(slot -> !now(slot).equals(slot.before));
    }

    /**
     * Each holder of a lot has the marker of a known account (docs/internals/protocol-assets.md), which saves its read.
     */
    private void readRemaining() {
        List<Slot> unread = slots.values().filter(slot -> slot.before == null).toList();
        read(unread.stream()
                .filter(slot -> !(slot.key instanceof KnownAccountKey))
                .toList());
        for (Slot slot : unread) {
            if (slot.before instanceof Lot lot && !lot.isEmpty()) {
                KnownAccountKey key = new KnownAccountKey(lot.stateKey().holder());
                Slot marker = slots.get(key);
                if (marker != null && marker.before == null) {
                    marker.before = new KnownAccount(key, true);
                }
            }
        }
        read(unread.stream().filter(slot -> slot.before == null).toList());
    }

    private void read(List<Slot> unread) {
        if (unread.isEmpty()) {
            return;
        }
        List<StateEntry> entries =
                base.entries(unread.stream().map(slot -> slot.key).toList());
        for (int i = 0; i < entries.size(); i++) {
            unread.get(i).before = entries.get(i);
        }
    }

    private StateEntry before(Slot slot) {
        if (slot.before == null) {
            slot.before = base.entry(slot.key);
        }
        return slot.before;
    }

    private StateEntry now(Slot slot) {
        if (slot.now == null) {
            slot.now = slot.credit == 0 ? before(slot) : plus(before(slot), slot.credit);
        }
        return slot.now;
    }

    private static Lot plus(StateEntry entry, long amount) {
        Lot lot = (Lot) entry;
        return new Lot(lot.stateKey(), Math.addExact(lot.amount(), amount));
    }

    /** The slot of a key that is about to change. */
    private Slot change(StateKey key) {
        Slot slot = slot(key);
        if (openScopes > 0) {
            journal.add(new Overwritten(slot, slot.now, slot.credit));
        }
        return slot;
    }

    private Slot slot(StateKey key) {
        Slot slot = slots.get(key);
        if (slot == null) {
            slot = new Slot(key);
            slots.putIfAbsent(key, slot);
        }
        return slot;
    }
}
