package dev.rensa.wallet.transfer.writer;

import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.Transition;
import dev.rensa.wallet.transfer.fate.Fate;
import java.util.Collection;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** Counts ended transfers by outcome since the start of this process. Thread-safe. */
public final class OutcomeCounts {

    /** The outcome of a transfer. */
    public enum Ending {
        /** Paid, with the required number of confirmations. */
        FINAL,
        /** It could never be mined. */
        FAILED,
        /** A client cancelled it. */
        CANCELLED,
        /** Another transaction of the account used its nonce. */
        REPLACED,
        /** The chain passed its last valid height. */
        EXPIRED;

        /** The name in metrics. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Ending, LongAdder> counts = new EnumMap<>(Ending.class);

    /** Counts the transfers that this writer ends from now on. */
    public OutcomeCounts(TransferWriter writer) {
        for (Ending ending : Ending.values()) {
            counts.put(ending, new LongAdder());
        }
        writer.listeners().add(this::count);
    }

    private void count(Collection<Transition> committed) {
        for (Transition transition : committed) {
            Transfer after = transition.after();
            if (!after.state().isOpen()) {
                adder(ending(after)).increment();
            }
        }
    }

    private static Ending ending(Transfer ended) {
        if (Fate.CANCELLED.equals(ended.reasonCode())) {
            return Ending.CANCELLED;
        }
        return switch (ended.state()) {
            case FINAL -> Ending.FINAL;
            case REPLACED -> Ending.REPLACED;
            case EXPIRED -> Ending.EXPIRED;
            case FAILED, REQUESTED, RESERVED, SIGNED, SUBMITTED, MINED -> Ending.FAILED;
        };
    }

    /** Returns the number of transfers with this outcome. */
    public long count(Ending ending) {
        return adder(ending).sum();
    }

    private LongAdder adder(Ending ending) {
        return Objects.requireNonNull(counts.get(ending));
    }
}
