package dev.rensa.bench.sales;

import dev.rensa.network.cluster.ServiceProgram;
import java.nio.file.Path;
import java.util.Optional;

/** The programs of one checkout, with the JVM options that this checkout's {@code ./rensa up} has at full speed. */
record Version(String name, ServiceProgram program) {

    static Version current(Optional<Path> checkout) {
        return new Version("current", checkout.map(ServiceProgram::in).orElseGet(ServiceProgram::selected));
    }

    static Version release(Path checkout) {
        return new Version("baseline", ServiceProgram.in(checkout));
    }
}
