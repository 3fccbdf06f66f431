package dev.rensa.bench.sales;

import dev.rensa.network.cluster.ServiceProgram;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The programs of one checkout, with the JVM options that {@code ./rensa up} has at full speed.
 *
 * @param spacingMillis replaces the default of that checkout's genesis
 */
record Version(String name, ServiceProgram program, Optional<Integer> spacingMillis) {

    static Version current(Optional<Path> checkout) {
        return new Version(
                "current", checkout.map(ServiceProgram::in).orElseGet(ServiceProgram::selected), Optional.empty());
    }

    static Version release(Path checkout, Optional<Integer> spacingMillis) {
        return new Version("baseline", ServiceProgram.in(checkout), spacingMillis);
    }
}
