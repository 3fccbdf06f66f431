package dev.rensa.node.simulation;

import java.util.Optional;
import java.util.Random;

/** Plays a range of seeds of {@link BusyNetwork} without JUnit. Unlike {@link Seeds}, it goes on after a failure. */
public final class BusySeeds {

    private BusySeeds() {}

    /** Takes the first seed and the number of seeds. The exit status is 1 if a seed fails. */
    public static void main(String[] arguments) {
        long first = Long.parseLong(arguments[0]);
        long count = Long.parseLong(arguments[1]);
        int failed = 0;
        for (long seed = first; seed < first + count; seed++) {
            Optional<String> failure = failureOf(seed);
            if (failure.isPresent()) {
                failed++;
                System.out.println("seed " + seed + " fails: " + failure.get());
            }
        }
        System.out.println("seeds " + first + " to " + (first + count - 1) + ": " + failed + " failed");
        System.exit(Math.min(1, failed));
    }

    /** Why a seed fails; empty if it passes. */
    public static Optional<String> failureOf(long seed) {
        try {
            new BusyNetwork(BusyNetwork.world(seed), new Random(seed)).play();
            return Optional.empty();
        } catch (AssertionError | RuntimeException e) {
            return Optional.of(e.toString());
        }
    }
}
