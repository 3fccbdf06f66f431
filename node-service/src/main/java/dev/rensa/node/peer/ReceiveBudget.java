package dev.rensa.node.peer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The receive memory shared by all peers. A large frame reserves its whole length before it is read, so it can always
 * be completed. The memory is released when the writer has processed the frame. If none is free, the connection stops
 * reading and waits in order.
 *
 * <p>Each frame also counts against quotas that are smaller than the whole budget. A frame whose quota is used up waits
 * without blocking later ones. Thread-safe.
 */
final class ReceiveBudget {

    private final long maximumBytes;
    private final Set<Share> waiting = new LinkedHashSet<>();

    /** The granted bytes, by owner of the quota. */
    private final Map<Object, Long> usedByOwner = new HashMap<>();

    private long usedBytes;

    /**
     * The part of the budget that one owner may hold. A first frame is granted however long it is.
     *
     * @param owner whose quota it is; equal owners share one
     */
    record Purse(Object owner, long maximumBytes) {}

    /** Room for one frame. */
    final class Share {
        private final int bytes;
        private final List<Purse> purses;
        private final Runnable whenGranted;
        private boolean granted;
        private boolean released;

        private Share(int bytes, List<Purse> purses, Runnable whenGranted) {
            this.bytes = bytes;
            this.purses = purses;
            this.whenGranted = whenGranted;
        }

        boolean isGranted() {
            synchronized (ReceiveBudget.this) {
                return granted;
            }
        }

        /** Whether another frame waits for this memory. The holder must then be fast. */
        boolean isWaitedFor() {
            synchronized (ReceiveBudget.this) {
                return granted && waiting.stream().anyMatch(other -> pursesHold(other) || other.lacks(purses));
            }
        }

        /** Whether one of these quotas has too little left for it. */
        private boolean lacks(List<Purse> held) {
            return purses.stream().anyMatch(purse -> held.contains(purse) && !holds(purse, bytes));
        }

        /** Gives it back, or stops waiting for it. Idempotent. */
        void release() {
            List<Share> next;
            synchronized (ReceiveBudget.this) {
                if (released) {
                    return;
                }
                released = true;
                if (granted) {
                    book(this, -bytes);
                } else {
                    waiting.remove(this);
                }
                next = grantWaiting();
            }
            next.forEach(share -> share.whenGranted.run());
        }
    }

    /** Takes a maximum that holds the longest frame. */
    ReceiveBudget(long maximumBytes) {
        this.maximumBytes = maximumBytes;
    }

    long maximumBytes() {
        return maximumBytes;
    }

    /** Asks for room; {@code whenGranted} runs, on any thread, only if it is not granted within this call. */
    synchronized Share ask(int bytes, List<Purse> purses, Runnable whenGranted) {
        Share share = new Share(bytes, purses, whenGranted);
        if (pursesHold(share) && fits(share) && waiting.stream().noneMatch(this::pursesHold)) {
            grant(share);
        } else {
            waiting.add(share);
        }
        return share;
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    /** How many shares are waited for. */
    synchronized int waiting() {
        return waiting.size();
    }

    private List<Share> grantWaiting() {
        List<Share> granted = new ArrayList<>();
        for (Iterator<Share> inTurn = waiting.iterator(); inTurn.hasNext(); ) {
            Share next = inTurn.next();
            if (pursesHold(next)) {
                if (!fits(next)) {
                    break;
                }
                inTurn.remove();
                grant(next);
                granted.add(next);
            }
        }
        return granted;
    }

    private boolean fits(Share share) {
        return usedBytes + share.bytes <= maximumBytes;
    }

    private boolean pursesHold(Share share) {
        return share.purses.stream().allMatch(purse -> holds(purse, share.bytes));
    }

    private boolean holds(Purse purse, int bytes) {
        long used = usedByOwner.getOrDefault(purse.owner(), 0L);
        return used == 0 || used + bytes <= purse.maximumBytes();
    }

    private void grant(Share share) {
        share.granted = true;
        book(share, share.bytes);
    }

    private void book(Share share, long bytes) {
        usedBytes += bytes;
        for (Purse purse : share.purses) {
            usedByOwner.merge(purse.owner(), bytes, (used, more) -> used + more == 0 ? null : used + more);
        }
    }
}
