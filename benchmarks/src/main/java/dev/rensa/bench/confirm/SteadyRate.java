package dev.rensa.bench.confirm;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Holds a connection back so that it sends its batches at a steady rate. For one thread. */
final class SteadyRate implements BooleanSupplier {
    private final long stepNanos;
    private long nextNanos;

    SteadyRate(Duration step) {
        this.stepNanos = step.toNanos();
        this.nextNanos = System.nanoTime();
    }

    @Override
    public boolean getAsBoolean() {
        if (System.nanoTime() - nextNanos < 0) {
            return true;
        }
        nextNanos += stepNanos;
        return false;
    }
}
