package dev.rensa.bench.sales;

import dev.rensa.network.cluster.ServiceProgram;
import java.nio.file.Path;

/** The programs of one checkout, with the JVM options that {@code ./rensa up} has at full speed. */
record Version(String name, ServiceProgram program) {

    static final String BASELINE = "baseline";

    static Version current() {
        return new Version("current", ServiceProgram.selected());
    }

    static Version release(Path checkout) {
        return new Version(BASELINE, ServiceProgram.in(checkout));
    }
}
