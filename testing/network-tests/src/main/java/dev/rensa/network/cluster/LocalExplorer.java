package dev.rensa.network.cluster;

import dev.rensa.cli.rest.ExplorerClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An explorer that follows the nodes of a {@link LocalNetwork}: it keeps its ports and its data through kills and restarts. */
public final class LocalExplorer extends LocalService implements AutoCloseable {

    private final ExplorerClient client;

    /**
     * Prepares an explorer; it is not started.
     *
     * @param settings system properties of its own
     */
    public LocalExplorer(LocalNetwork network, String name, Map<String, String> settings) {
        this(network.directory(), network.nodes().stream().map(LocalNode::url).toList(), name, settings);
        if (network.isReal()) {
            this.settings.putIfAbsent("rensa.explorer.lab.node-admin-key", ADMIN_KEY);
        }
    }

    /** The same for any nodes. Its data and its log lie in the directory. */
    public LocalExplorer(Path directory, List<URI> nodes, String name, Map<String, String> settings) {
        super("explorer-service", name, LocalPorts.free(2), directory, settings);
        this.client = new ExplorerClient(url());
        this.settings.putIfAbsent(
                "rensa.explorer.nodes", nodes.stream().map(URI::toString).collect(Collectors.joining(",")));
        this.settings.put("rensa.explorer.data-dir", directory.resolve(name).toString());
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

    public ExplorerClient client() {
        return client;
    }

    /** SIGTERM, if it runs. */
    @Override
    public void close() {
        stop();
    }
}
