package dev.rensa.cli.local.up;

import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.local.ValidatorSecrets;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.member.MemberLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code up}. Each one that is missing keeps the value of the last start. */
public final class UpOptions {

    @Option(
            names = "--quorum",
            paramLabel = "N",
            description = "1 to 9 validators (default: 4, or all nodes if there are fewer). Further nodes only"
                    + " follow them")
    @Nullable
    Integer quorum;

    @Option(
            names = "--mine",
            description = "nodes that mine instead, for learning: payments take half a minute, and can be undone")
    boolean mines;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "1 to 9 nodes (default: all validators, and at least 3); a running network can get more")
    @Nullable
    Integer nodes;

    @Option(
            names = "--rules",
            paramLabel = "N",
            description =
                    "of new validators: 5 has changing signers (default), 4 joint accounts and holds, 3 refunds, 2 assets")
    @Nullable
    Integer rules;

    @Option(names = "--genesis", paramLabel = "FILE", description = "a network of your own, from ./rensa genesis")
    @Nullable
    Path genesis;

    @Option(
            names = "--join",
            paramLabel = "TEXT",
            description = "join the network of another machine, with one node; --listen prints the text there")
    @Nullable
    String join;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "with --join: the name of your node (default: your user name and the start of its key)")
    @Nullable
    String name;

    @Option(
            names = "--validator",
            paramLabel = "FOLDER",
            description = "your key from ./rensa validator-key (default at the first start: ./validator); later it"
                    + " replaces the node's key")
    @Nullable
    Path validator;

    @Mixin
    AddressOptions addresses = new AddressOptions();

    @Option(
            names = "--node-port",
            paramLabel = "PORT",
            description = "HTTP port of node-1; the next nodes use the following ports (default: 8081)")
    @Nullable
    Integer nodePort;

    @Option(names = "--peer-port", paramLabel = "PORT", description = "peer port of node-1 (default: 7401)")
    @Nullable
    Integer peerPort;

    @Option(
            names = "--management-port",
            paramLabel = "PORT",
            description = "port for health and metrics of node-1 (default: 9001)")
    @Nullable
    Integer managementPort;

    @Option(names = "--wallet-port", paramLabel = "PORT", description = "HTTP port of the wallet (default: 8090)")
    @Nullable
    Integer walletPort;

    @Option(names = "--explorer-port", paramLabel = "PORT", description = "HTTP port of the explorer (default: 8070)")
    @Nullable
    Integer explorerPort;

    @Option(names = "--port-offset", paramLabel = "N", description = "adds N to every default port")
    @Nullable
    Integer portOffset;

    @Option(
            names = "--lab",
            negatable = true,
            description = "whether connections between nodes can be disturbed on purpose in a test network (default:"
                    + " yes; with --genesis no)")
    @Nullable
    Boolean lab;

    /** {@code ./rensa} has acted on it before this program starts. */
    @Option(names = "--no-build", description = "start the existing build, even if the sources are newer")
    boolean skipsBuild;

    /** {@code ./rensa} asks for this before a build that may take minutes. */
    @Option(names = "--check", description = "only check the options, the settings and the ports")
    boolean onlyChecks;

    public boolean onlyChecks() {
        return onlyChecks;
    }

    void requireConsistent() throws IOException {
        requireUpTo("--nodes", nodes, ProcessName.MAX_NODES);
        requireUpTo("--quorum", quorum, ProcessName.MAX_NODES);
        requireUpTo("--rules", rules, RulesVersion.NEWEST);
        if (quorum != null && genesis != null) {
            throw CommandFailure.usage("--quorum makes a network, --genesis names one: leave one of them out.");
        }
        if (genesis != null && !(Files.isReadable(genesis) && Files.isRegularFile(genesis))) {
            throw CommandFailure.usage("The genesis document " + genesis + " cannot be read.");
        }
        if (join != null && (quorum != null || genesis != null)) {
            throw CommandFailure.usage("--join gets the network from its peer: leave --quorum and --genesis out.");
        }
        if (name != null && join == null) {
            throw CommandFailure.usage("--name needs --join.");
        }
        if (name != null && !MemberLine.isName(name)) {
            throw CommandFailure.usage("--name takes up to " + MemberLine.MAX_NAME_LENGTH
                    + " lower-case letters, digits, dots and hyphens, such as hanako.");
        }
        if (validator != null
                && ValidatorSecrets.beside(validator.resolve(ValidatorSecrets.FILE))
                                .size()
                        > 1) {
            // Every machine with a copy of that folder would run its first key.
            throw CommandFailure.usage(validator + " holds the keys of several validators. --validator takes a folder"
                    + " from ./rensa validator-key.");
        }
        if (mines && (quorum != null || genesis != null || join != null)) {
            throw CommandFailure.usage("--mine makes a network of miners: leave --quorum, --genesis and --join out.");
        }
        if (rules != null && quorum == null && choosesNetwork()) {
            throw CommandFailure.usage("--rules is for new validators: leave --mine, --genesis and --join out.");
        }
    }

    boolean choosesNetwork() {
        return mines || quorum != null || genesis != null || join != null;
    }

    /** The settings of a folder with these options, which name so many validators. */
    NetworkSettings applyTo(NetworkHome home, int validators) {
        NetworkSettings last = home.settings();
        NetworkSettings ports = portOffset == null ? last : NetworkSettings.defaults(portOffset);
        return new NetworkSettings(
                Objects.requireNonNullElse(nodes, Math.max(last.nodeCount(), validators)),
                Objects.requireNonNullElse(lab, hasLabByDefault(home, last)),
                Objects.requireNonNullElse(nodePort, ports.firstNodePort()),
                Objects.requireNonNullElse(peerPort, ports.firstPeerPort()),
                Objects.requireNonNullElse(managementPort, ports.firstManagementPort()),
                Objects.requireNonNullElse(walletPort, ports.walletPort()),
                Objects.requireNonNullElse(explorerPort, ports.explorerPort()));
    }

    /** The same for a plan, which may concern other machines. */
    NetworkSettings applyTo(NetworkHome home, int validators, StartPlan plan) {
        NetworkSettings alone = applyTo(home, validators);
        NetworkSettings last = home.settings();
        // The others know the port of a member line, so --port-offset does not move it.
        Optional<String> named = plan.links().find(LinkEntry.LISTEN_PORT);
        boolean isKnown = home.wasStarted() && named.equals(last.links().find(LinkEntry.LISTEN_PORT));
        int ownPort = named.map(port -> isKnown ? last.firstPeerPort() : Integer.parseInt(port))
                .orElse(alone.firstPeerPort());
        return new NetworkSettings(
                (nodes == null && plan.entersNetwork()) ? 1 : alone.nodeCount(),
                (lab == null && plan.entersNetwork()) ? plan.followsLab() : alone.hasLab(),
                alone.firstNodePort(),
                Objects.requireNonNullElse(peerPort, ownPort),
                alone.firstManagementPort(),
                alone.walletPort(),
                alone.explorerPort(),
                plan.links());
    }

    /** A new network with test coins has the lab. A test network of your own has it only on request. */
    private boolean hasLabByDefault(NetworkHome home, NetworkSettings last) {
        if (home.hasGenesis()) {
            return last.hasLab();
        }
        return genesis == null && (last.hasLab() || !home.wasStarted());
    }

    private static void requireUpTo(String option, @Nullable Integer value, int highest) {
        if (value != null && (value < 1 || value > highest)) {
            throw CommandFailure.usage(option + " takes 1 to " + highest + ", not " + value + ".");
        }
    }
}
