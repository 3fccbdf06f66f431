package dev.rensa.bench.start;

import dev.rensa.bench.report.Figure;
import dev.rensa.bench.report.Report;
import dev.rensa.bench.report.Rounds;
import dev.rensa.cli.local.ServiceKind;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** (u) How long a user waits for {@code ./rensa up} and {@code ./rensa status}, in turn with the last release. */
public final class UpBench {

    private static final int ROUNDS = 3;
    private static final int CALLS_PER_ROUND = 3;

    /** The compilers of new services would disturb the short commands. */
    private static final Duration SETTLING = Duration.ofSeconds(3);

    private final Path checkout;
    private final RensaScript script;
    private final String offset = Integer.toString(LocalPorts.freeOffset());
    private final Map<String, List<Double>> millis = new LinkedHashMap<>();

    private UpBench(Path checkout, Path home, String packaging) {
        this.checkout = checkout.toAbsolutePath();
        this.script = RensaScript.at(this.checkout.resolve("rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home)
                .with("RENSA_PACKAGING", packaging);
    }

    /** Whether a checkout has all programs that {@code up} and {@code status} need. */
    public static boolean isPackaged(Path checkout) {
        return Files.exists(checkout.resolve("cli/target/rensa-cli/rensa"))
                && Stream.of(ServiceKind.values()).allMatch(kind -> Files.exists(kind.jar(checkout)));
    }

    public static void run(Report report, Path folder, Path checkout, Optional<Path> release) {
        UpBench own =
                new UpBench(checkout, folder.resolve("current"), System.getenv().getOrDefault("RENSA_PACKAGING", ""));
        Optional<UpBench> other = release.map(it -> new UpBench(it, folder.resolve("release"), "jvm"));
        List<UpBench> versions = Stream.concat(other.stream(), Stream.of(own)).toList();
        // The services ignore Ctrl+C.
        Thread cleanUp = new Thread(() -> versions.forEach(version -> version.script.run("down")));
        Runtime.getRuntime().addShutdownHook(cleanUp);
        versions.forEach(UpBench::startFirst);
        for (int round = 0; round < ROUNDS; round++) {
            versions.forEach(UpBench::startAgain);
        }
        Runtime.getRuntime().removeShutdownHook(cleanUp);
        for (String what : own.millis.keySet()) {
            Rounds<Double> rounds = own.rounds(what);
            double median = rounds.median(it -> it);
            String comparison = other.map(version -> version.rounds(what).median(it -> it))
                    .map(before -> "%.0f %% of the baseline's %,.0f ms; ".formatted(100 * median / before, before))
                    .orElse("");
            report.add(Figure.of("u", what, median, "ms", comparison + rounds.text(it -> it)));
        }
    }

    private void startFirst() {
        call("reset", "--yes");
        up("first up");
        call("down");
    }

    private void startAgain() {
        up("second up");
        call("status");
        LockSupport.parkNanos(SETTLING.toNanos());
        for (int i = 0; i < CALLS_PER_ROUND; i++) {
            // A running network is never rebuilt, so this can include the search for newer sources.
            time("up on a running network", "up");
            time("status", "status");
        }
        call("down");
    }

    private void up(String what) {
        time(what, "up", "--no-build", "--quorum", "4", "--port-offset", offset);
    }

    private void time(String what, String... arguments) {
        long began = System.nanoTime();
        call(arguments);
        rounds(what).all().add((System.nanoTime() - began) / 1e6);
    }

    private Rounds<Double> rounds(String what) {
        return new Rounds<>(millis.computeIfAbsent(what, _ -> new ArrayList<>()));
    }

    private void call(String... arguments) {
        RensaScript.Outcome outcome = script.run(arguments);
        if (!outcome.succeeded()) {
            throw new IllegalStateException(arguments[0] + " failed in " + checkout + ": " + outcome.output());
        }
    }
}
