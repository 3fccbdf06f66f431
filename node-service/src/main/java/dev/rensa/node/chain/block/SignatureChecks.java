package dev.rensa.node.chain.block;

import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Checks signatures on all cores and delivers the result on the writer thread. */
public interface SignatureChecks {

    /**
     * Checks every transaction. In a simulation it answers within the call.
     *
     * @param whenDone called once, on the writer thread, with one answer per transaction in the same order
     */
    void check(List<Transaction> transactions, Consumer<boolean[]> whenDone);

    /**
     * Prepares something and checks the signatures in it, without coming back to the writer in between.
     *
     * @param preparing runs off the writer thread; a failure of it is our own and stops the node
     * @param signed selects the transactions to check
     * @param whenDone called once, on the writer thread and never within this call, with one answer per transaction
     */
    <T> void check(Supplier<T> preparing, Function<T, List<Transaction>> signed, BiConsumer<T, boolean[]> whenDone);

    /** The same for transactions of a known size. The writer may prepare and check a few bytes itself. */
    default <T> void check(
            long bytes,
            Supplier<T> preparing,
            Function<T, List<Transaction>> signed,
            BiConsumer<T, boolean[]> whenDone) {
        check(preparing, signed, whenDone);
    }
}
