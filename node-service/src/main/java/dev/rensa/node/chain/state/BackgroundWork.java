package dev.rensa.node.chain.state;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs expensive work off the writer thread. The work must not use state that the writer owns. In a simulation a timer
 * delivers the result.
 */
@FunctionalInterface
public interface BackgroundWork {

    /** Computes and answers within the call: for tools and tests that have no other thread. */
    BackgroundWork AT_ONCE = new BackgroundWork() {
        @Override
        public <T> void compute(Supplier<T> work, Consumer<T> whenDone) {
            whenDone.accept(work.get());
        }
    };

    /**
     * Computes something off the writer thread, one after another in request order.
     *
     * @param work a failure of it is our own and stops the node
     * @param whenDone called once, on the writer thread, not within this call, except {@link #AT_ONCE}
     */
    <T> void compute(Supplier<T> work, Consumer<T> whenDone);

    /** Computes something off the writer thread, then runs the result on the writer. */
    default void run(Supplier<Runnable> work) {
        compute(work, Runnable::run);
    }
}
