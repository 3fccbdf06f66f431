package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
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

    public NetworkHome withoutVariable(String name) {
        Map<String, String> others = new HashMap<>(environment);
        others.remove(name);
        return new NetworkHome(folder, root, others);
    }

    /** Only an unpacked archive has this file. */
    boolean runsArchive() {
        return Files.exists(root.resolve("VERSION"));
    }

    /** Whether {@code up} has run here since the last reset. */
    public boolean wasStarted() {
        return Files.exists(settingsFile());
    }

    /** The settings of the last {@code up}, or the defaults. */
    public NetworkSettings settings() {
        try {
            NetworkSettings ports = wasStarted() ? NetworkSettings.read(settingsFile()) : NetworkSettings.defaults(0);
            return ports.with(OutsideLinks.read(linksFile()));
        } catch (IOException e) {
            throw CommandFailure.refused("unusable-file", settingsFile() + " cannot be read: " + e + ".");
        }
    }

    public void remember(NetworkSettings settings) throws IOException {
        settings.links().write(linksFile());
        settings.write(settingsFile());
    }

    private Path linksFile() {
        return network().resolve("outside.properties");
    }

    public Path settingsFile() {
        return folder.resolve("network.properties");
    }

    public UserSettings userSettings(ProcessName name) throws IOException {
        return new UserSettings(environment, data(name));
    }

    /** The data directory of a process, which is also its working directory. */
    public Path data(ProcessName name) {
        return folder.resolve(name.toString());
    }

    public Path chain(ProcessName node) {
        return data(node).resolve("chain");
    }

    /** Includes nodes that only an earlier {@code up} had. */
    public List<ProcessName> nodesWithChains() {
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

    public Path run() {
        return folder.resolve("run");
    }

    public Path pidFile(ProcessName name) {
        return run().resolve(name + ".pid");
    }

    /** The script with which systemd has last started a service. Another start deletes it. */
    public Path unitScript(ProcessName name) {
        return run().resolve(name + ".sh");
    }

    /** A killed service leaves its unpacked libraries in its temporary folder, so each has one that can be deleted. */
    Path temporary(ProcessName name) {
        return run().resolve(name + ".tmp");
    }

    /** Says that a restore has stopped the network, so that a repeated one starts it too. */
    public Path restartMark() {
        return run().resolve("stopped-for-restore");
    }

    /** It holds nothing of the ledger, so it outlasts a reset. */
    public Path aotCache() {
        return folder.resolve("aot-cache");
    }

    Path peerGroupFile() {
        return folder.resolve("peer-group");
    }

    public Path network() {
        return folder.resolve("network");
    }

    public Path genesis() {
        return network().resolve("genesis.json");
    }

    /** Without a genesis document, the folder holds the development network. */
    public boolean hasGenesis() {
        return Files.exists(genesis());
    }

    /** Without its key, a node would silently create a new one. */
    public void requireOwnKey() {
        if (settings().links().has(LinkEntry.NAME) && !Files.exists(ownKeyFile())) {
            throw CommandFailure.refused(
                    "no-key", ownKeyFile() + " is missing. Give the node its key: ./rensa up --validator FOLDER.");
        }
    }

    /** Without these files, a node would silently run another network, or an open one. */
    public void requireNetworkFiles() {
        OutsideLinks links = settings().links();
        Optional<String> hash = links.find(LinkEntry.NETWORK);
        if (hash.isPresent() && !hasGenesis() && !DevelopmentGenesis.is(BlockHash.fromHex(hash.get()))) {
            throw CommandFailure.refused(
                    "start-unfinished", genesis() + " is missing. Repeat ./rensa up with --join or --genesis.");
        }
        if (links.has(LinkEntry.CLOSED) && !hasMembers()) {
            throw CommandFailure.refused(
                    "no-members",
                    membersFile()
                            + " is missing, so the node would admit everybody. Copy another member's list there.");
        }
    }

    public Path membersFile() {
        return network().resolve("members.txt");
    }

    /** With a list of members, the network is closed. */
    public boolean hasMembers() {
        return Files.exists(membersFile());
    }

    /** The key of a node that has joined or founded a network. It outlasts the loss of the node's data directory. */
    public Path ownKeyFile() {
        return network().resolve("node.key");
    }

    /** Whether the network has no public faucet. */
    public boolean isReal() throws IOException {
        return RealNetwork.isIn(genesis());
    }

    /** The admin key of all nodes of a real network. */
    public Path nodesKeyFile() {
        return network().resolve("admin.key");
    }

    /** The administrator's key of a wallet that is served, or on a real network. */
    public Path walletKeyFile() {
        return data(ProcessName.WALLET).resolve("admin.key");
    }

    /**
     * The final block of a join, until the node has reached it. Later it would only hinder: peers may delete it, and a
     * restore may end below it.
     */
    public Path joinBlockFile() {
        return network().resolve("join-block");
    }

    public Path trustedBlockFile() {
        return network().resolve("trusted-block");
    }

    /** The value of {@code rensa.trusted-block} that the last restore has left. */
    public Optional<String> trustedBlock() throws IOException {
        return DurableFiles.readValue(trustedBlockFile());
    }

    /** The folder may lie in any repository, and may hold the user's own files too. So only a network's are named. */
    public void hideFromGit(Terminal terminal) {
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
