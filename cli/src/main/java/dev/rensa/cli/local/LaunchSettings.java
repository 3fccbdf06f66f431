package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The settings that the launcher gives a process. They would override those of the user. So each one either gives way
 * to the user's value, or refuses it.
 */
final class LaunchSettings {

    static final String TEMPORARY_FOLDER = "java.io.tmpdir";
    static final String GENESIS_FILE = "rensa.genesis-file";
    static final String TRUSTED_BLOCK = "rensa.trusted-block";
    static final String LAB = "rensa.lab.enabled";

    private static final String ONLY_LOOPBACK = "The services of ./rensa up listen only on this machine.";

    private final String process;
    private final UserSettings user;
    private final Map<String, String> settings = new LinkedHashMap<>();

    LaunchSettings(String process, UserSettings user) {
        this.process = process;
        this.user = user;
    }

    /** The settings of a service of the network. */
    static LaunchSettings ofService(ProcessName name, NetworkHome home, NetworkSettings network) throws IOException {
        LaunchSettings settings = onData(name, home, home.temporary(name))
                .require("quarkus.http.host", NetworkSettings.HOST, ONLY_LOOPBACK)
                .require(
                        "quarkus.http.port",
                        network.httpPort(name),
                        byOption("--" + name.kind().word() + "-port"))
                .require("quarkus.management.host", NetworkSettings.HOST, ONLY_LOOPBACK)
                .require("quarkus.management.port", network.managementPort(name), byOption("--management-port"));
        String nodes = network.nodes().stream().map(URI::toString).collect(Collectors.joining(","));
        return switch (name.kind()) {
            case NODE -> settings.ofNode(name, home, network);
            case WALLET ->
                settings.propose("rensa.wallet.nodes", nodes).propose("rensa.wallet.explorer-url", network.explorer());
            case EXPLORER ->
                settings.propose("rensa.explorer.nodes", nodes).propose("rensa.explorer.wallet-url", network.wallet());
        };
    }

    /** The settings of any program that opens a service's data. {@link RunningProcess} recognises the first two. */
    static LaunchSettings onData(ProcessName name, NetworkHome home, Path temporary) throws IOException {
        LaunchSettings settings = new LaunchSettings(name.toString(), home.userSettings(name))
                .propose(TEMPORARY_FOLDER, temporary)
                .require(name.kind().dataSetting(), home.data(name), "RENSA_HOME chooses the folder of all data.");
        return name.isNode() && home.hasGenesis()
                ? settings.require(GENESIS_FILE, home.genesis(), byOption("--genesis"))
                : settings;
    }

    private LaunchSettings ofNode(ProcessName name, NetworkHome home, NetworkSettings network) throws IOException {
        int lastPort = network.peerPort(ProcessName.node(ProcessName.MAX_NODES));
        propose("rensa.name", name);
        require("rensa.peer.host", NetworkSettings.HOST, ONLY_LOOPBACK);
        require("rensa.peer.port", network.peerPort(name), byOption("--peer-port"));
        propose("rensa.discovery.probe.hosts", NetworkSettings.HOST);
        propose("rensa.discovery.probe.ports", network.firstPeerPort() + "-" + lastPort);
        require(LAB, network.hasLab(), byOption("--lab or --no-lab"));
        FolderGroup.read(home)
                .ifPresent(group -> propose("rensa.peer.group", group).propose("rensa.peer.admit-ungrouped", true));
        String ofRestore = "After a restore, all nodes take the value from " + home.trustedBlockFile() + ".";
        home.trustedBlock().ifPresent(block -> require(TRUSTED_BLOCK, block, ofRestore));
        return this;
    }

    /** Sets a value unless the user has given one. */
    LaunchSettings propose(String setting, Object value) {
        return user.find(setting).isPresent() ? this : set(setting, value);
    }

    /** Sets a value, and refuses another one of the user. The advice is a sentence. */
    LaunchSettings require(String setting, Object value, String advice) {
        Optional<UserSettings.Given> other = user.find(setting).filter(given -> !means(given.value(), value));
        if (other.isPresent()) {
            throw CommandFailure.refused(
                    "setting-conflict",
                    setting + " is '" + other.get().value() + "' in "
                            + other.get().place() + ", but " + process + " needs " + value + ". Remove that setting. "
                            + advice);
        }
        return set(setting, value);
    }

    /** Sets a value that the command itself asks for. */
    LaunchSettings set(String setting, Object value) {
        settings.put(setting, value.toString());
        return this;
    }

    Map<String, String> toMap() {
        return new LinkedHashMap<>(settings);
    }

    private static boolean means(String given, Object value) {
        if (given.equalsIgnoreCase(value.toString())) {
            return true;
        }
        try {
            // Another spelling of a folder, or a copy of a file.
            return value instanceof Path path && Files.mismatch(path, Path.of(given)) < 0;
        } catch (IOException _) {
            return false;
        }
    }

    private static String byOption(String option) {
        return "./rensa up sets it with " + option + ".";
    }
}
