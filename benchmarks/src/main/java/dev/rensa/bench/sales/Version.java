package dev.rensa.bench.sales;

import dev.rensa.cli.local.ServiceKind;
import dev.rensa.network.cluster.ServiceProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The programs of one checkout, with the JVM options of its {@code ./rensa up}. */
record Version(String name, ServiceProgram program) {

    private static final List<String> OPTIONS_OF_RELEASE = List.of(
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:+UseCompactObjectHeaders",
            "-XX:FreqInlineSize=100",
            "-XX:InlineSmallCode=1000",
            "-XX:MaxInlineLevel=8",
            "-XX:MetaspaceSize=128m");

    static Version current(Optional<Path> checkout) {
        return new Version("current", checkout.map(ServiceProgram::in).orElseGet(ServiceProgram::selected));
    }

    static Version release(Path checkout) {
        return new Version("0.4", (module, settings) -> {
            ServiceKind kind = ServiceKind.ofModule(module);
            List<String> command = new ArrayList<>(List.of(Processes.jdkProgram("java")));
            command.addAll(OPTIONS_OF_RELEASE);
            command.addAll(kind == ServiceKind.NODE ? List.of("-Xmx512m") : List.of("-Xmx256m", "-XX:+UseSerialGC"));
            settings.forEach((name, value) -> command.add("-D" + name + "=" + value));
            command.addAll(List.of("-jar", kind.jar(checkout).toString()));
            return command;
        });
    }
}
