package dev.rensa.node.gossip;

import dev.rensa.node.peer.link.Timers;
import dev.rensa.protocol.transaction.Transaction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Completes compact blocks with the transactions that arrive after them. A block can overtake a burst of payments on a
 * slow line, and a request for its transactions would then fetch them twice. Writer thread only.
 */
public final class OpenRebuilds {

    /** So few transactions cost less than any wait for them. */
    static final int FEW = 16;

    /** It leaves time for a request before the leader's timeout. */
    private static final long WAIT_MILLIS = 1_500;

    /** Each arriving transaction is hashed once for each. Further blocks request their transactions at once. */
    private static final int MAX_OPEN = 16;

    private final BooleanSupplier mayWaitLonger;
    private final Timers timers;
    private final IntSupplier underWay;
    private final Map<Rebuild, Open> open = new LinkedHashMap<>();

    private static final class Open {
        private final Runnable request;
        private final Runnable whenComplete;
        private boolean isRequested;

        Open(Runnable request, Runnable whenComplete) {
            this.request = request;
            this.whenComplete = whenComplete;
        }

        void requestOnce() {
            if (!isRequested) {
                isRequested = true;
                request.run();
            }
        }
    }

    /** {@code underWay} counts the transactions that validators were asked for and have not delivered yet. */
    public OpenRebuilds(Timers timers, IntSupplier underWay, BooleanSupplier mayWaitLonger) {
        this.mayWaitLonger = mayWaitLonger;
        this.timers = timers;
        this.underWay = underWay;
    }

    /**
     * Takes an incomplete block.
     *
     * @param isFinal false for a proposal, whose wait is never extended
     * @param request asks the block's sender for the rest; it runs at most once, perhaps within this call
     * @param whenComplete runs if arriving transactions complete the block
     */
    public void add(Rebuild rebuild, boolean isFinal, Runnable request, Runnable whenComplete) {
        Open added = new Open(request, whenComplete);
        if (open.size() < MAX_OPEN) {
            open.put(rebuild, added);
            expireLater(rebuild, isFinal);
        }
        if (!open.containsKey(rebuild) || !isExpected(rebuild)) {
            added.requestOnce();
        }
    }

    /** Forgets a block that is no longer needed. */
    public void remove(Rebuild rebuild) {
        open.remove(rebuild);
    }

    /** A peer has sent these transactions, or has said that it has none. */
    void arrived(List<Transaction> transactions) {
        for (Rebuild rebuild : List.copyOf(open.keySet())) {
            Open waiting = open.get(rebuild);
            if (waiting == null) {
                continue;
            }
            transactions.forEach(rebuild::fill);
            if (rebuild.isComplete()) {
                open.remove(rebuild);
                waiting.whenComplete.run();
            } else if (!isExpected(rebuild)) {
                waiting.requestOnce();
            }
        }
    }

    private boolean isExpected(Rebuild rebuild) {
        return rebuild.missing() > FEW && underWay.getAsInt() >= rebuild.missing() / 2;
    }

    /** Whether a block still waits for relayed transactions, instead of requesting them. */
    boolean isWaiting(Rebuild rebuild) {
        Open waiting = open.get(rebuild);
        return waiting != null && !waiting.isRequested;
    }

    private void expireLater(Rebuild rebuild, boolean isFinal) {
        timers.after(WAIT_MILLIS, () -> {
            if (isFinal && isWaiting(rebuild) && isExpected(rebuild) && mayWaitLonger.getAsBoolean()) {
                expireLater(rebuild, true);
            } else {
                Optional.ofNullable(open.remove(rebuild)).ifPresent(Open::requestOnce);
            }
        });
    }
}
