package dev.rensa.network.cluster;

import dev.rensa.client.Rensa;
import dev.rensa.client.RestoreDesk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A wallet before the nodes of a {@link LocalNetwork}: it keeps its ports and its data through kills and restarts. */
public final class LocalWallet extends LocalService implements AutoCloseable {

    /** Key of the administrator, which {@link #client()} uses where it is set. */
    public static final String ADMIN_KEY_SETTING = "rensa.wallet.access.admin-key";

    private final Rensa client;

    /**
     * Prepares a wallet; it is not started.
     *
     * @param settings system properties of its own
     */
    public LocalWallet(LocalNetwork network, String name, Map<String, String> settings) {
        super("wallet-service", name, LocalPorts.free(2), network.directory(), settings);
        if (network.isReal()) {
            this.settings.putIfAbsent(ADMIN_KEY_SETTING, ADMIN_KEY);
            this.settings.putIfAbsent("rensa.wallet.access.key-export", "true");
        }
        String key = this.settings.get(ADMIN_KEY_SETTING);
        // Tests see every failure of the wallet, so the client repeats nothing.
        Rensa.Builder builder =
                Rensa.builder(url().toString()).retryTime(Duration.ZERO).timeout(Duration.ofMinutes(1));
        this.client = (key == null || key.isEmpty() ? builder : builder.apiKey(key)).build();
        this.settings.putIfAbsent(
                "rensa.wallet.nodes",
                network.nodes().stream().map(node -> node.url().toString()).collect(Collectors.joining(",")));
        this.settings.put(
                "rensa.wallet.data-dir", network.directory().resolve(name).toString());
    }

    /** Runs a command of the wallet's program with this wallet's settings. Its output is added to a file. */
    public ServiceProcess command(Path output, String... arguments) {
        return command(List.of("-XX:TieredStopAtLevel=1"), output, arguments);
    }

    /** The same with other options for the JVM. */
    public ServiceProcess command(List<String> jvmOptions, Path output, String... arguments) {
        List<String> command = new ArrayList<>(Packaging.selected().command("wallet-service", jvmOptions, settings));
        command.addAll(List.of(arguments));
        return ServiceProcess.start(name() + " " + arguments[0], output, command);
    }

    public Rensa client() {
        return client;
    }

    /** Waits until the wallet knows of a restore or a rollback, and confirms it as its administrator. */
    public void confirmRestore() {
        RestoreDesk desk = client.restores();
        Await.until(
                "the wallet asks for a confirmation",
                Duration.ofMinutes(1),
                () -> desk.review().toString(),
                () -> desk.review().isOpen());
        desk.confirm(desk.review());
    }

    /** SIGTERM, if it runs. */
    @Override
    public void close() {
        stop();
    }
}
