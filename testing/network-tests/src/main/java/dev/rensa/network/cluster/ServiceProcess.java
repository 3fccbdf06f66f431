package dev.rensa.network.cluster;

import dev.rensa.cli.local.HealthProbe;
import dev.rensa.cli.local.ServiceCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One packaged Quarkus service as a process, its output in a file. */
public final class ServiceProcess {

    /** A start can take two minutes while other tests share the cores. */
    private static final Duration START_BOUND = Duration.ofMinutes(3);

    private static final Duration STOP_BOUND = Duration.ofSeconds(15);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();

    private final String name;
    private final Process process;
    private final Path log;

    private ServiceProcess(String name, Process process, Path log) {
        this.name = name;
        this.process = process;
        this.log = log;
    }

    /**
     * Starts a service.
     *
     * @param module folder of its Maven module, for example {@code node-service}
     * @param settings system properties of the service
     */
    public static ServiceProcess start(String name, String module, Path log, Map<String, String> settings) {
        return start(name, log, Packaging.selected().command(module, List.of(), settings));
    }

    /**
     * Starts a service by way of another program, which must become the JVM and not its parent.
     *
     * @param launcher that program with its arguments; the JVM's command line is appended
     */
    public static ServiceProcess startBy(
            List<String> launcher,
            String name,
            String module,
            Path log,
            List<String> jvmOptions,
            Map<String, String> settings) {
        List<String> command = new ArrayList<>(launcher);
        command.addAll(Packaging.selected().command(module, jvmOptions, settings));
        return start(name, log, command);
    }

    static ServiceProcess start(String name, Path log, List<String> command) {
        try {
            return new ServiceProcess(name, ServiceCommand.logging(command, log).start(), log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Resident memory in MiB; not a number on systems other than Linux. */
    public double residentMebibytes() {
        try (Stream<String> lines = Files.lines(Path.of("/proc", Long.toString(id()), "status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                    .sum();
        } catch (IOException e) {
            return Double.NaN;
        }
    }

    /** Whether the process still runs. */
    public boolean isAlive() {
        return process.isAlive();
    }

    long id() {
        return process.pid();
    }

    MetricsPage metrics(int managementPort) {
        try {
            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + managementPort + "/q/metrics"))
                    .timeout(Duration.ofSeconds(10))
                    .build();
            return new MetricsPage(HTTP.send(request, HttpResponse.BodyHandlers.ofLines())
                    .body()
                    .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while reading metrics", e);
        }
    }

    /** CPU time that it has used since its start; zero once it has ended. */
    public Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Waits until the liveness probe on the management port answers 200: it serves, but may still be catching up. */
    public void awaitLive(int managementPort) {
        awaitProbe("live", managementPort);
    }

    /** Waits until the readiness probe on the management port answers 200. */
    public void awaitReady(int managementPort) {
        awaitProbe("ready", managementPort);
    }

    /** The same for a service that does not listen on loopback. */
    public void awaitReady(URI management) {
        awaitProbe("ready", management);
    }

    private void awaitProbe(String probe, int managementPort) {
        awaitProbe(probe, URI.create("http://127.0.0.1:" + managementPort));
    }

    private void awaitProbe(String probe, URI management) {
        Await.until(name + " is " + probe, START_BOUND, this::logTail, () -> {
            if (!process.isAlive()) {
                throw new AssertionError(name + " ended with " + process.exitValue() + ": " + logTail());
            }
            return HealthProbe.passes(management.resolve("/q/health/" + probe));
        });
    }

    /** SIGKILL: no shutdown code runs. Returns once the process is gone. */
    public void kill() {
        process.destroyForcibly();
        awaitEnd();
    }

    /** SIGTERM, and SIGKILL if it has not ended within fifteen seconds. */
    public void stop() {
        stop(STOP_BOUND);
    }

    /** SIGTERM, and SIGKILL if it has not ended within the bound. */
    void stop(Duration bound) {
        process.destroy();
        try {
            if (!process.waitFor(bound.toSeconds(), TimeUnit.SECONDS)) {
                kill();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            process.destroyForcibly();
        }
    }

    /**
     * SIGTERM. Returns the status that the process ended with.
     *
     * @throws AssertionError if it has not ended within the bound
     */
    public int terminate(Duration bound) {
        process.destroy();
        return awaitEnd(bound);
    }

    /**
     * Waits until the process has ended by itself; returns its status.
     *
     * @throws AssertionError if it has not within the bound
     */
    public int awaitEnd(Duration bound) {
        Await.until(name + " has ended", bound, this::logTail, () -> !process.isAlive());
        return process.exitValue();
    }

    public Path log() {
        return log;
    }

    private void awaitEnd() {
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String logTail() {
        try {
            List<String> lines = Files.readAllLines(log);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 15), lines.size()));
        } catch (IOException e) {
            return "no log at " + log;
        }
    }
}
