package dev.rensa.network.cluster;

import dev.rensa.cli.local.HealthProbe;
import dev.rensa.cli.rest.JsonClient;
import dev.rensa.protocol.api.route.NodeApi;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node, wallet or explorer that keeps its ports and its data through restarts. */
public abstract class LocalService {

    /** The admin key of nodes and wallets on a network without the faucet, unless a test sets its own. */
    public static final String ADMIN_KEY = "the-admin-key-of-a-network-without-the-faucet";

    /** The system properties of the next start. */
    final Map<String, String> settings;

    private final String module;
    private final String name;
    private final int httpPort;
    private final int managementPort;
    private final Path log;
    private volatile @Nullable ServiceProcess process;

    /**
     * Prepares a service without starting the process.
     *
     * @param ports the HTTP port, then the management port
     */
    LocalService(String module, String name, List<Integer> ports, Path directory, Map<String, String> settings) {
        this.module = module;
        this.name = name;
        this.httpPort = ports.getFirst();
        this.managementPort = ports.getLast();
        this.log = directory.resolve(name + ".log");
        this.settings = new HashMap<>(settings);
        this.settings.put("quarkus.http.port", Integer.toString(httpPort));
        this.settings.put("quarkus.management.port", Integer.toString(managementPort));
    }

    /** A client that sends {@link #ADMIN_KEY} to a node or a wallet. A service without a key ignores it. */
    public static JsonClient withAdminKey(URI service) {
        return new JsonClient(
                service.toString(),
                _ -> Optional.empty(),
                Duration.ofMinutes(1),
                Map.of(NodeApi.ADMIN_KEY_HEADER, ADMIN_KEY, "X-Rensa-Api-Key", ADMIN_KEY));
    }

    /** Starts the process without waiting for it. */
    public void start() {
        start(List.of());
    }

    /** Starts the process with further options for its JVM. */
    public void start(List<String> jvmOptions) {
        process = ServiceProcess.start(name, log, Packaging.selected().command(module, jvmOptions, settings));
    }

    public ServiceProcess start(Packaging packaging) {
        process = ServiceProcess.start(name, log, packaging.command(module, List.of(), settings));
        return running();
    }

    public void start(ServiceProgram program) {
        process = ServiceProcess.start(name, log, program.command(module, settings));
    }

    /** Starts the program of another checkout on this service's data. */
    public void startFrom(Path checkout) {
        start(ServiceProgram.in(checkout));
    }

    /** Waits until the readiness probe answers 200. A wallet or explorer then has its database and a node. */
    public void awaitReady() {
        running().awaitReady(managementPort);
    }

    /** Waits until the liveness probe answers 200. */
    public void awaitLive() {
        running().awaitLive(managementPort);
    }

    /** Whether the probe {@code ready} or {@code live} answers 200 now. */
    public boolean passes(String probe) {
        return HealthProbe.passes(URI.create("http://127.0.0.1:" + managementPort + "/q/health/" + probe));
    }

    /** SIGKILL. */
    public void kill() {
        running().kill();
        process = null;
    }

    /** SIGTERM, if it runs. */
    public void stop() {
        if (process != null) {
            process.stop();
            process = null;
        }
    }

    /** SIGTERM; returns the status that the process ended with, which must come within the bound. */
    public int terminate(Duration bound) {
        int status = running().terminate(bound);
        process = null;
        return status;
    }

    /** Waits until the process has ended by itself, within the bound; returns its status. */
    public int awaitEnd(Duration bound) {
        int status = running().awaitEnd(bound);
        process = null;
        return status;
    }

    public boolean isRunning() {
        return process != null;
    }

    /** Number of the process. */
    public long processId() {
        return running().id();
    }

    /** A gauge or counter of its metrics page, summed over all series with this beginning. */
    public double metric(String seriesPrefix) {
        return metrics().sum(seriesPrefix);
    }

    public MetricsPage metrics() {
        return running().metrics(managementPort);
    }

    /** Resident memory in MiB. */
    public double residentMebibytes() {
        return running().residentMebibytes();
    }

    /** CPU time that the process has used since its start. */
    public Duration cpuTime() {
        return running().cpuTime();
    }

    public String name() {
        return name;
    }

    public Path log() {
        return log;
    }

    /** The address of the API. */
    public final URI url() {
        return URI.create("http://127.0.0.1:" + httpPort);
    }

    /** Waits until no background task fails or has a waiting item. Each fault test ends with this question. */
    public void awaitAllWorkDone() {
        long start = System.nanoTime();
        Await.until(
                "no task of the service waits",
                Duration.ofMinutes(3),
                Duration.ofMillis(250),
                () -> metric("rensa_task_stalled") + " stalled tasks, which its log names",
                () -> metric("rensa_task_waiting_seconds") == 0 && hasSucceededSince(start));
    }

    /** A thread that has just begun to hang has no waiting item yet. Each service has some of these tasks. */
    private boolean hasSucceededSince(long startNanos) {
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        double oldest = Stream.of("writer", "lease", "chain", "books", "webhooks", "index")
                .mapToDouble(task -> metric("rensa_task_success_age_seconds{task=\"" + task + "\""))
                .max()
                .orElseThrow();
        return oldest > 0 && oldest < seconds;
    }

    private ServiceProcess running() {
        if (process == null) {
            throw new IllegalStateException(name + " does not run");
        }
        return process;
    }
}
