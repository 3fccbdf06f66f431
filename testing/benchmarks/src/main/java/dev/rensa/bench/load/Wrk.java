package dev.rensa.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends single requests with wrk. A client in the JVM would take a quarter of the machine that it measures. */
public final class Wrk {

    /** Each connection sends its next request when the last one is answered. */
    public static final int CONNECTIONS = 64;

    public static final String MISSING = "wrk is not installed (Debian: apt install wrk; macOS: brew install wrk)";

    /** Enough for the largest load at 200 requests per second. */
    private static final Duration BOUND = Duration.ofMinutes(6);

    private static final String SCRIPT = "replay.lua";
    private static final Pattern REPLAYED = Pattern.compile("replayed (\\S+) (\\S+)");

    private final List<String> command;

    /**
     * A finished run.
     *
     * @param seconds from the first request to the last response
     * @param cpuSeconds CPU time of wrk meanwhile
     * @param endNanos {@link System#nanoTime} at the last response
     */
    public record Replay(double seconds, double cpuSeconds, long endNanos) {

        public double secondsSinceFirstRequest() {
            return seconds + (System.nanoTime() - endNanos) / 1e9;
        }

        /** How much of all cores wrk used. */
        public double cpuPercent() {
            return 100 * cpuSeconds / seconds / Runtime.getRuntime().availableProcessors();
        }
    }

    private Wrk(List<String> command) {
        this.command = command;
    }

    public static boolean isInstalled() {
        return Programs.isInstalled("wrk");
    }

    /** Writes the requests into an existing folder, where they replace earlier ones. */
    public static Wrk prepare(Path directory, PostRequests requests) {
        Path script = directory.resolve(SCRIPT);
        Path file = directory.resolve("requests");
        try (InputStream source = Objects.requireNonNull(Wrk.class.getResourceAsStream(SCRIPT));
                OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            Files.write(script, source.readAllBytes());
            for (String body : requests.bodies()) {
                byte[] bytes = requests.toBytes(body);
                out.write((bytes.length + "\n").getBytes(UTF_8));
                out.write(bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Wrk(List.of(
                "wrk",
                "--threads=1",
                "--connections=" + CONNECTIONS,
                "--duration=" + BOUND.toSeconds(),
                "--script=" + script,
                requests.url().toString(),
                "--",
                file.toString(),
                Integer.toString(CONNECTIONS),
                Integer.toString(requests.expectedStatus()),
                requests.expectedText()));
    }

    /**
     * Sends each request once. Requests on different connections may overtake each other.
     *
     * @throws IllegalStateException if a response is missing or unexpected
     */
    public Replay replay() {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (BufferedReader output = process.errorReader(UTF_8)) {
                return parse(Objects.requireNonNullElse(output.readLine(), "it ended without a result"));
            } finally {
                process.destroy();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Replay parse(String line) {
        Matcher result = REPLAYED.matcher(line);
        if (!result.matches()) {
            throw new IllegalStateException("wrk failed: " + line);
        }
        return new Replay(Double.parseDouble(result.group(1)), Double.parseDouble(result.group(2)), System.nanoTime());
    }
}
