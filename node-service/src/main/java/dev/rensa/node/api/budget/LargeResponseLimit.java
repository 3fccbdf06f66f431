package dev.rensa.node.api.budget;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Limits how many large responses are created and sent concurrently. Further requests wait in order. Thread-safe. */
final class LargeResponseLimit {

    private final int mostAtOnce;
    private final int mostWaiting;
    private final Deque<Ticket> waiting = new ArrayDeque<>();
    private int granted;

    /** A permit for one response. */
    final class Ticket {
        private final Runnable whenGranted;
        private boolean isGranted;
        private boolean isReleased;

        private Ticket(Runnable whenGranted) {
            this.whenGranted = whenGranted;
        }

        boolean isGranted() {
            synchronized (LargeResponseLimit.this) {
                return isGranted;
            }
        }

        /** Stops waiting. Returns false if the ticket was already granted. */
        boolean giveUp() {
            synchronized (LargeResponseLimit.this) {
                waiting.remove(this);
                return !isGranted;
            }
        }

        /** Releases the ticket after the response is sent. Idempotent. */
        void release() {
            Optional<Ticket> next;
            synchronized (LargeResponseLimit.this) {
                if (isReleased || !isGranted) {
                    return;
                }
                isReleased = true;
                granted--;
                next = grantNext();
            }
            next.ifPresent(ticket -> ticket.whenGranted.run());
        }
    }

    /**
     * Creates the limit.
     *
     * @param mostAtOnce responses that may be built or sent concurrently
     * @param mostWaiting additional requests that may wait
     */
    LargeResponseLimit(int mostAtOnce, int mostWaiting) {
        this.mostAtOnce = mostAtOnce;
        this.mostWaiting = mostWaiting;
    }

    /**
     * Asks for a ticket, which may have to wait.
     *
     * @param whenGranted runs, on any thread, only if it is not granted within this call
     * @return empty if too many wait
     */
    synchronized Optional<Ticket> ask(Runnable whenGranted) {
        if (granted == mostAtOnce && waiting.size() == mostWaiting) {
            return Optional.empty();
        }
        Ticket ticket = new Ticket(whenGranted);
        waiting.add(ticket);
        var _ = grantNext();
        return Optional.of(ticket);
    }

    private Optional<Ticket> grantNext() {
        if (granted == mostAtOnce || waiting.isEmpty()) {
            return Optional.empty();
        }
        Ticket next = waiting.remove();
        next.isGranted = true;
        granted++;
        return Optional.of(next);
    }

    synchronized boolean isWaitedFor() {
        return !waiting.isEmpty();
    }
}
