package dev.rensa.wallet.transfer;

import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Rows that are stored in the transaction that accepts a transfer. Both are committed, or neither. */
@FunctionalInterface
public interface Companion {

    /**
     * Runs on the writer thread, and all stores join its transaction. It may run again after a rollback, so it must
     * change nothing but the database. It does not run for a repeated request.
     *
     * @throws TransferRefusedException to refuse the request. That makes the writer reload its state, so check common
     *     refusals before the request too
     */
    void write(Transfer accepted);

    /**
     * Writes all companions of a commit that have this one's class, so that they can share statements.
     *
     * @param refused gets each refusal. The caller then rolls the transaction back
     */
    default void writeAll(List<Transition> steps, BiConsumer<Transfer, TransferRefusedException> refused) {
        for (Transition step : steps) {
            try {
                Objects.requireNonNull(step.companion()).write(step.after());
            } catch (TransferRefusedException e) {
                refused.accept(step.after(), e);
            }
        }
    }

    /**
     * Runs on the writer thread before the request is accepted.
     *
     * @throws TransferRefusedException to refuse the request
     */
    default void check() {}

    /** Runs instead of {@link #write} for a request that became parts. Only a sale permits that. */
    default void writeParts(List<Transfer> parts) {
        throw new IllegalStateException("this request cannot be divided");
    }
}
