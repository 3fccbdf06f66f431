package dev.rensa.network.cluster;

import dev.rensa.cli.local.HealthProbe;
import dev.rensa.client.Rensa;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A wallet before the nodes of a {@link LocalNetwork}: it keeps its ports and its data through kills and restarts. */
public final class LocalWallet implements LocalService, AutoCloseable {

    /** Key of the administrator, which {@link #client()} uses where it is set. */
    public static final String ADMIN_KEY_SETTING = "rensa.wallet.access.admin-key";

    private static final Duration READY_BOUND = Duration.ofMinutes(3);

    private final String name;
    private final int managementPort;
    private final Path log;
    private final Map<String, String> settings;
    private final URI url;
    private final Rensa client;
    private volatile @Nullable ServiceProcess process;

    /**
     * Prepares a wallet; it is not started.
     *
     * @param settings system properties of its own
     */
    public LocalWallet(LocalNetwork network, String name, Map<String, String> settings) {
        List<Integer> ports = LocalPorts.free(2);
        this.name = name;
        this.managementPort = ports.getLast();
        this.log = network.directory().resolve(name + ".log");
        this.url = URI.create("http://127.0.0.1:" + ports.getFirst());
        String key = settings.get(ADMIN_KEY_SETTING);
        // Tests see every failure of the wallet, so the client repeats nothing.
        Rensa.Builder builder =
                Rensa.builder(url.toString()).retryTime(Duration.ZERO).timeout(Duration.ofMinutes(1));
        this.client = (key == null ? builder : builder.apiKey(key)).build();
        this.settings = new HashMap<>(settings);
        this.settings.putIfAbsent(
                "rensa.wallet.nodes",
                network.nodes().stream().map(node -> node.url().toString()).collect(Collectors.joining(",")));
        this.settings.put(
                "rensa.wallet.data-dir", network.directory().resolve(name).toString());
        this.settings.put("quarkus.http.port", ports.getFirst().toString());
        this.settings.put("quarkus.management.port", ports.getLast().toString());
    }

    /** Starts the process without waiting for it. */
    public void start() {
        start(Packaging.selected());
    }

    @Override
    public ServiceProcess start(Packaging packaging) {
        process = ServiceProcess.start(name, log, packaging.command("wallet-service", List.of(), settings));
        return running();
    }

    public void start(ServiceProgram program) {
        process = ServiceProcess.start(name, log, program.command("wallet-service", settings));
    }

    /** Runs a command of the wallet's program with this wallet's settings. Its output is added to a file. */
    public ServiceProcess command(Path output, String... arguments) {
        return command(List.of("-XX:TieredStopAtLevel=1"), output, arguments);
    }

    /** The same with other options for the JVM. */
    public ServiceProcess command(List<String> jvmOptions, Path output, String... arguments) {
        return run(Packaging.selected().command("wallet-service", jvmOptions, settings), output, arguments);
    }

    /** The same with the program of another checkout. */
    public ServiceProcess commandFrom(Path checkout, Path output, String... arguments) {
        return run(Packaging.commandIn(checkout, "wallet-service", settings), output, arguments);
    }

    private ServiceProcess run(List<String> program, Path output, String... arguments) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(arguments));
        return ServiceProcess.start(name + " " + arguments[0], output, command);
    }

    /** Starts the program of another checkout on this wallet's data. */
    public void startFrom(Path checkout) {
        start(ServiceProgram.in(checkout));
    }

    /** Waits until the readiness probe answers 200: it has its database and a node. */
    @Override
    public void awaitReady() {
        running().awaitReady(managementPort, READY_BOUND);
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

    /** CPU time that the process has used since its start. */
    public Duration cpuTime() {
        return running().cpuTime();
    }

    public long processId() {
        return running().id();
    }

    public double residentMebibytes() {
        return running().residentMebibytes();
    }

    public Rensa client() {
        return client;
    }

    /** Where its API is. */
    public URI url() {
        return url;
    }

    /** SIGTERM, if it runs. */
    @Override
    public void close() {
        if (process != null) {
            process.stop();
            process = null;
        }
    }

    private ServiceProcess running() {
        if (process == null) {
            throw new IllegalStateException(name + " does not run");
        }
        return process;
    }

    @Override
    public double metric(String seriesPrefix) {
        return running().metric(managementPort, seriesPrefix);
    }
}
