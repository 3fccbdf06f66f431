package dev.rensa.node.peer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The receive memory shared by all peers. A large frame reserves its whole length before it is read, so it can always
 * be completed. The memory is released when the writer has processed the frame. If none is free, the connection stops
 * reading and waits in order.
 *
 * <p>Each frame also counts against quotas that are smaller than the whole budget. A frame whose quota is used up holds
 * up only later frames of that quota. Otherwise a stream of short frames could keep a long one out. Thread-safe.
 */
final class ReceiveBudget {

    private final long maximumBytes;

    /** The granted frames that can be told to make room. */
    private final Set<Share> arriving = new LinkedHashSet<>();

    private final Set<Share> waiting = new LinkedHashSet<>();

    /** The granted bytes, by owner of the quota. */
    private final Map<Object, Long> usedByOwner = new HashMap<>();

    private long usedBytes;

    /**
     * The part of the budget that one owner may hold. A first frame is granted however long it is.
     *
     * @param owner whose quota it is; equal owners share one
     */
    record Quota(Object owner, long maximumBytes) {}

    /** A memory reservation for one frame. */
    final class Share {
        private final int bytes;
        private final List<Quota> quotas;
        private final Runnable whenGranted;
        private boolean granted;
        private boolean released;
        private double recentBytes;
        private boolean isLate;
        private boolean isChosen;

        private Share(int bytes, List<Quota> quotas, Runnable whenGranted) {
            this.bytes = bytes;
            this.quotas = quotas;
            this.whenGranted = whenGranted;
        }

        boolean isGranted() {
            synchronized (ReceiveBudget.this) {
                return granted;
            }
        }

        /** Whether another frame waits for this memory. */
        boolean isWaitedFor() {
            synchronized (ReceiveBudget.this) {
                return granted && obstacles().stream().anyMatch(isInTheWay -> isInTheWay.test(this));
            }
        }

        /**
         * Takes the frame's progress, and returns whether it must make room. Of the frames that hold up a waiting one,
         * only the slowest must, and only if it is late. Each report can choose any frame, so that frames cannot take
         * turns at being the slowest.
         *
         * @param newRecentBytes what has arrived lately while others waited
         * @param isLateNow whether it has missed the minimum speed
         */
        boolean mustLeave(double newRecentBytes, boolean isLateNow) {
            synchronized (ReceiveBudget.this) {
                recentBytes = newRecentBytes;
                isLate = isLateNow;
                isChosen &= isLateNow;
                obstacles().stream()
                        .filter(isInTheWay -> isInTheWay.test(this))
                        .flatMap(isInTheWay -> slowest(isInTheWay).stream())
                        .forEach(slowest -> slowest.isChosen = slowest.isLate);
                return isChosen;
            }
        }

        /** The frame needs no speed, because it is short or complete. */
        void exempt() {
            synchronized (ReceiveBudget.this) {
                arriving.remove(this);
            }
        }

        /** Whether one of these quotas has too little left for it. */
        private boolean lacks(List<Quota> held) {
            return quotas.stream().anyMatch(quota -> held.contains(quota) && !holds(quota, bytes));
        }

        /** Releases the memory, or stops waiting for it. Idempotent. */
        void release() {
            List<Share> next;
            synchronized (ReceiveBudget.this) {
                if (released) {
                    return;
                }
                released = true;
                if (granted) {
                    arriving.remove(this);
                    book(this, -bytes);
                } else {
                    waiting.remove(this);
                }
                next = grantWaiting();
            }
            next.forEach(share -> share.whenGranted.run());
        }
    }

    /** Creates the budget. It must be large enough for the longest frame. */
    ReceiveBudget(long maximumBytes) {
        this.maximumBytes = maximumBytes;
    }

    long maximumBytes() {
        return maximumBytes;
    }

    /**
     * Asks for room; {@code whenGranted} runs, on any thread, only if it is not granted within this call.
     *
     * @param quotas the narrowest first
     */
    synchronized Share ask(int bytes, List<Quota> quotas, Runnable whenGranted) {
        Share share = new Share(bytes, quotas, whenGranted);
        Set<Quota> contested = new HashSet<>();
        if (waiting.stream().noneMatch(earlier -> isNext(earlier, contested))
                && isNext(share, contested)
                && fits(share)) {
            grant(share);
        } else {
            waiting.add(share);
        }
        return share;
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    /** The number of waiting reservations. */
    synchronized int waiting() {
        return waiting.size();
    }

    private List<Share> grantWaiting() {
        List<Share> granted = new ArrayList<>();
        Set<Quota> contested = new HashSet<>();
        for (Iterator<Share> inTurn = waiting.iterator(); inTurn.hasNext(); ) {
            Share next = inTurn.next();
            if (isNext(next, contested)) {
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

    /**
     * Whether its quotas allow a share now. If not, it waits for the narrowest one that does not.
     *
     * @param contested the quotas for which earlier shares wait; it is extended
     */
    private boolean isNext(Share share, Set<Quota> contested) {
        for (Quota quota : share.quotas) {
            if (contested.contains(quota) || !holds(quota, share.bytes)) {
                contested.add(quota);
                return false;
            }
        }
        return true;
    }

    /** For each waiting frame, which granted ones are in its way. All are, if it no longer waits for a quota. */
    private List<Predicate<Share>> obstacles() {
        List<Predicate<Share>> obstacles = new ArrayList<>();
        Set<Quota> contested = new HashSet<>();
        for (Share waiter : waiting) {
            obstacles.add(isNext(waiter, contested) ? _ -> true : held -> waiter.lacks(held.quotas));
        }
        return obstacles;
    }

    private Optional<Share> slowest(Predicate<Share> isInTheWay) {
        return arriving.stream().filter(isInTheWay).min(Comparator.comparingDouble(share -> share.recentBytes));
    }

    private boolean fits(Share share) {
        return usedBytes + share.bytes <= maximumBytes;
    }

    private boolean holds(Quota quota, int bytes) {
        long used = usedByOwner.getOrDefault(quota.owner(), 0L);
        return used == 0 || used + bytes <= quota.maximumBytes();
    }

    private void grant(Share share) {
        share.granted = true;
        arriving.add(share);
        book(share, share.bytes);
    }

    private void book(Share share, long bytes) {
        usedBytes += bytes;
        for (Quota quota : share.quotas) {
            usedByOwner.merge(quota.owner(), bytes, (used, more) -> used + more == 0 ? null : used + more);
        }
    }
}
