package dev.rensa.bench;

import java.util.Locale;

/** The benchmarks, in the order in which they run by default. */
enum Part {
    SALES,
    FINALITY,
    SUBMISSION,
    LINKS,
    START,
    DISK;

    /** The name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
