package dev.rensa.network.cluster;

import dev.rensa.cli.rest.ExplorerClient;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An explorer that follows the nodes of a {@link LocalNetwork}: it keeps its ports and its data through kills and restarts. */
public final class LocalExplorer implements LocalService, AutoCloseable {

    private static final Duration READY_BOUND = Duration.ofMinutes(3);

    private final String name;
    private final int managementPort;
    private final Path log;
    private final Map<String, String> settings;
    private final URI url;
    private final ExplorerClient client;
    private @Nullable ServiceProcess process;

    /**
     * Prepares an explorer; it is not started.
     *
     * @param settings system properties of its own
     */
    public LocalExplorer(LocalNetwork network, String name, Map<String, String> settings) {
        this(network.directory(), network.nodes().stream().map(LocalNode::url).toList(), name, settings);
    }

    /** The same for any nodes. Its data and its log lie in the directory. */
    public LocalExplorer(Path directory, List<URI> nodes, String name, Map<String, String> settings) {
        List<Integer> ports = LocalPorts.free(2);
        this.name = name;
        this.managementPort = ports.getLast();
        this.log = directory.resolve(name + ".log");
        this.url = URI.create("http://127.0.0.1:" + ports.getFirst());
        this.client = new ExplorerClient(url);
        this.settings = new HashMap<>(settings);
        this.settings.putIfAbsent(
                "rensa.explorer.nodes", nodes.stream().map(URI::toString).collect(Collectors.joining(",")));
        this.settings.put("rensa.explorer.data-dir", directory.resolve(name).toString());
        this.settings.put("quarkus.http.port", ports.getFirst().toString());
        this.settings.put("quarkus.management.port", ports.getLast().toString());
    }

    /** Starts one and waits until it is ready. */
    public static LocalExplorer start(LocalNetwork network, Map<String, String> settings) {
        LocalExplorer explorer = new LocalExplorer(network, "explorer", settings);
        explorer.start();
        try {
            explorer.awaitReady();
        } catch (AssertionError e) {
            explorer.close();
            throw e;
        }
        return explorer;
    }

    /** Lets its menu link to a wallet, from the next start on. */
    public void linkTo(LocalWallet wallet) {
        settings.put("rensa.explorer.wallet-url", wallet.url().toString());
    }

    /** Starts the process without waiting for it. */
    public void start() {
        start(Packaging.selected());
    }

    @Override
    public ServiceProcess start(Packaging packaging) {
        process = ServiceProcess.start(name, log, packaging.command("explorer-service", List.of(), settings));
        return running();
    }

    /** Waits until the readiness probe answers 200: it has its database and a node. */
    @Override
    public void awaitReady() {
        running().awaitReady(managementPort, READY_BOUND);
    }

    /** SIGKILL. */
    public void kill() {
        running().kill();
        process = null;
    }

    /** SIGTERM; returns the status that the process ended with, which must come within the bound. */
    public int terminate(Duration bound) {
        int status = running().terminate(bound);
        process = null;
        return status;
    }

    @Override
    public double metric(String seriesPrefix) {
        return running().metric(managementPort, seriesPrefix);
    }

    public String name() {
        return name;
    }

    public ExplorerClient client() {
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
}
