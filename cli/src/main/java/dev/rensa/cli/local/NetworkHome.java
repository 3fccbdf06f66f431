package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The folder {@code RENSA_HOME} with the data of a network. Scripts of users rely on the names of its files.
 *
 * @param root the checkout or the unpacked archive that has the programs
 * @param environment the variables that the services get
 */
public record NetworkHome(Path folder, Path root, Map<String, String> environment) {

    private static final String GIT_TITLE = "# The keys and data of ./rensa up";
    private static final String GIT_PATTERNS =
            "/network/\n/node-[1-9]/\n/wallet/\n/explorer/\n/log/\n/run/\n/peer-group\n";

    /** The folder that {@code ./rensa} has handed over; empty in a copy of the command line. */
    public static Optional<NetworkHome> find(Terminal terminal) {
        Optional<NetworkHome> home = terminal.script()
                .flatMap(script -> terminal.variable("RENSA_HOME")
                        .map(folder -> new NetworkHome(
                                Path.of(folder),
                                script.resolveSibling(""),
                                ServiceEnvironment.of(terminal.environment()))));
        home.ifPresent(HomeAccess::requireReadable);
        return home;
    }

    public static NetworkHome of(Terminal terminal) {
        return find(terminal)
                .orElseThrow(() -> CommandFailure.usage(
                        "This needs the programs of the services. Run ./rensa in a checkout or in Rensa's archive."));
    }

    NetworkHome withoutVariable(String name) {
        Map<String, String> others = new HashMap<>(environment);
        others.remove(name);
        return new NetworkHome(folder, root, others);
    }

    /** Whether {@code up} has run here since the last reset. */
    public boolean wasStarted() {
        return Files.exists(settingsFile());
    }

    /** The settings of the last {@code up}, or the defaults. */
    public NetworkSettings settings() {
        try {
            return wasStarted() ? NetworkSettings.read(settingsFile()) : NetworkSettings.defaults(0);
        } catch (IOException e) {
            throw CommandFailure.refused("unusable-file", settingsFile() + " cannot be read: " + e + ".");
        }
    }

    Path settingsFile() {
        return folder.resolve("network.properties");
    }

    UserSettings userSettings(ProcessName name) throws IOException {
        return new UserSettings(environment, data(name));
    }

    /** The data directory of a process, which is also its working directory. */
    Path data(ProcessName name) {
        return folder.resolve(name.toString());
    }

    Path chain(ProcessName node) {
        return data(node).resolve("chain");
    }

    /** Includes nodes that only an earlier {@code up} had. */
    List<ProcessName> nodesWithChains() {
        return ProcessName.nodes(ProcessName.MAX_NODES).stream()
                .filter(node -> Files.isDirectory(chain(node)))
                .toList();
    }

    Path logs() {
        return folder.resolve("log");
    }

    public Path log(ProcessName name) {
        return logs().resolve(name + ".log");
    }

    Path run() {
        return folder.resolve("run");
    }

    Path pidFile(ProcessName name) {
        return run().resolve(name + ".pid");
    }

    /** A killed service leaves its unpacked libraries in its temporary folder, so each has one that can be deleted. */
    Path temporary(ProcessName name) {
        return run().resolve(name + ".tmp");
    }

    /** Says that a restore has stopped the network, so that a repeated one starts it too. */
    Path restartMark() {
        return run().resolve("stopped-for-restore");
    }

    Path peerGroupFile() {
        return folder.resolve("peer-group");
    }

    Path network() {
        return folder.resolve("network");
    }

    public Path genesis() {
        return network().resolve("genesis.json");
    }

    /** Without a genesis document, the folder holds the development network. */
    public boolean hasGenesis() {
        return Files.exists(genesis());
    }

    Path trustedBlockFile() {
        return network().resolve("trusted-block");
    }

    /** The value of {@code rensa.trusted-block} that the last restore has left. */
    Optional<String> trustedBlock() throws IOException {
        return DurableFiles.readValue(trustedBlockFile());
    }

    /** The folder may lie in any repository, and may hold the user's own files too. So only a network's are named. */
    void hideFromGit(Terminal terminal) {
        Path file = folder.resolve(".gitignore");
        try {
            // Git does not read a link.
            if (Files.isSymbolicLink(file)
                    || !DurableFiles.readValue(file).orElse("").contains(GIT_TITLE)) {
                Files.writeString(
                        file,
                        "\n" + GIT_TITLE + "\n" + GIT_PATTERNS,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND,
                        LinkOption.NOFOLLOW_LINKS);
            }
        } catch (IOException _) {
            terminal.note("Do not commit " + folder + ". Its keys could not be added to the .gitignore there.");
        }
    }

    /** Leaves other files, such as a downloaded JDK. The folder with the lock goes last. */
    void deleteNetwork() throws IOException {
        for (ProcessName name : ProcessName.all(ProcessName.MAX_NODES)) {
            DurableFiles.deleteTree(data(name));
        }
        for (Path path : List.of(network(), logs(), settingsFile(), peerGroupFile(), run())) {
            DurableFiles.deleteTree(path);
        }
    }
}
