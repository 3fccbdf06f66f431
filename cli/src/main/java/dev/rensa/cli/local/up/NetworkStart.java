package dev.rensa.cli.local.up;

import dev.rensa.cli.local.FolderGroup;
import dev.rensa.cli.local.HealthWait;
import dev.rensa.cli.local.HomeAccess;
import dev.rensa.cli.local.HomeProcesses;
import dev.rensa.cli.local.LaunchSettings;
import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.NodeProgram;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.local.ProcessTable;
import dev.rensa.cli.local.RealNetwork;
import dev.rensa.cli.local.RunningProcess;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.quorum.FaultTolerance;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** The command {@code up}: starts what is missing of a network. It changes nothing until all checks have passed. */
public final class NetworkStart {

    private final NetworkHome home;
    private final UpOptions options;
    private final Terminal terminal;
    private final HomeProcesses processes;
    private final NetworkGenesis genesis;

    public NetworkStart(NetworkHome home, UpOptions options, Terminal terminal) {
        this.home = home;
        this.options = options;
        this.terminal = terminal;
        this.processes = new HomeProcesses(home, terminal);
        this.genesis = new NetworkGenesis(home, options);
    }

    /** Starts the network, and tells a new user what to try. */
    public NetworkSettings run() throws IOException {
        NetworkSettings network = start();
        if (!options.onlyChecks) {
            new StartReport(home, network, terminal).print();
        }
        return network;
    }

    /** Returns the network's settings when all its services are healthy. */
    public NetworkSettings start() throws IOException {
        options.requireConsistent();
        // Another user's network is a better reason than that user's folder.
        processes.running();
        HealthWait wait;
        NetworkSettings network;
        try (var _ = HomeAccess.lock(home, terminal)) {
            StartPlan plan = new StartPlan(home);
            network = decide(plan);
            if (options.onlyChecks) {
                return network;
            }
            prepare(plan, network);
            wait = new HealthWait(home, terminal, InstantSource.system());
            List<RunningProcess> running = processes.running();
            running.forEach(wait::watch);
            processes.launch(missing(network, running), network, wait);
        } catch (InvalidMemberException e) {
            throw CommandFailure.refused(e.code(), e.getMessage());
        }
        for (ProcessName name : network.names()) {
            wait.await(name, network.readiness(name));
            String state = wait.hasStarted(name) ? "is healthy after " + wait.seconds() + " s" : "is already running";
            terminal.announce(StartReport.row(
                    name, ProcessTable.lockedState(name, network).orElse(state)));
        }
        Files.deleteIfExists(home.joinBlockFile());
        return network;
    }

    /** The user and the peer are asked last, when nothing else can refuse the start. */
    private NetworkSettings decide(StartPlan plan) throws IOException {
        genesis.chooseDefault();
        genesis.requireFit(processes.anyRuns());
        Founding founding = null;
        Joining joining = null;
        if (options.join != null) {
            joining = new Joining(options.join, home, options, terminal);
            joining.addTo(plan);
        } else if (options.genesis != null && !home.hasGenesis()) {
            founding = new Founding(options.genesis, options, terminal);
            founding.addTo(plan);
        }
        if (!plan.entersNetwork()) {
            planKey(plan);
        }
        plan.apply(options.addresses);
        NetworkSettings network = check(plan);
        if (!plan.isClosed() && !options.onlyChecks) {
            options.addresses.confirmForeignName(terminal);
        }
        if (founding != null && !options.onlyChecks) {
            founding.agree();
        }
        if (joining != null && !options.onlyChecks) {
            joining.askPeer(plan, network);
        }
        if (!options.onlyChecks) {
            openOnlyOnRequest(plan);
        }
        return check(plan);
    }

    /** The address of a member line is meant for members. Without their list, the port would admit everybody. */
    private void openOnlyOnRequest(StartPlan plan) {
        boolean isRequested =
                options.addresses.listen != null || home.settings().links().has(LinkEntry.LISTEN);
        if (plan.links().has(LinkEntry.LISTEN) && !plan.isClosed() && !isRequested) {
            plan.set(LinkEntry.LISTEN, null);
            terminal.note("This network has no list of members, so your node only dials others. ./rensa up --listen"
                    + " ADDRESS opens its port to everybody.");
        }
    }

    private void planKey(StartPlan plan) throws IOException {
        boolean isJoined = plan.links().has(LinkEntry.NETWORK);
        home.requireNetworkFiles();
        if (options.validator == null) {
            home.requireOwnKey();
        } else if (!home.hasGenesis() && !isJoined) {
            throw CommandFailure.usage("At the first start, --validator needs --genesis or --join.");
        }
        if (isJoined && (options.quorum != null || (options.genesis != null && !home.hasGenesis()))) {
            throw NetworkGenesis.occupied(home, "a network with other machines");
        }
        if (options.validator != null || (home.hasGenesis() && (options.genesis != null || options.join != null))) {
            KeyReplacement.addTo(plan, home, options, terminal);
        }
    }

    private NetworkSettings check(StartPlan plan) throws IOException {
        List<RunningProcess> running = processes.running();
        NetworkSettings network = options.applyTo(home, validators(plan), plan);
        network.requireDistinctPorts();
        if (plan.isClosed() && network.links().has(LinkEntry.NETWORK) && network.nodeCount() > 1) {
            throw CommandFailure.usage(
                    "A member runs one node, because the others admit only its key: leave --nodes out.");
        }
        if (plan.bringsRealGenesis() || genesis.isReal()) {
            RealNetwork.requireNoLab(network);
            RealNetwork.requireTls(network.links());
        }
        if (!running.isEmpty()) {
            requireExtension(home.settings(), network);
            requireFreeNewAddresses(network);
        }
        processes.requireStartable(
                missing(network, running),
                network,
                "Stop that program, or choose other ports: ./rensa up --port-offset 100 changes all of them, and"
                        + " ./rensa up --help lists the options for single ones.");
        return network;
    }

    private int validators(StartPlan plan) throws IOException {
        return plan.links().has(LinkEntry.NETWORK) ? 0 : genesis.validators();
    }

    /** Running services must not be stopped for a port that they cannot get. */
    private void requireFreeNewAddresses(NetworkSettings network) throws IOException {
        for (ProcessName name : List.of(ProcessName.FIRST_NODE, ProcessName.WALLET, ProcessName.EXPLORER)) {
            LinkEntry entry = name.isNode() ? LinkEntry.LISTEN : LinkEntry.SERVE;
            if (network.links().has(entry) && !home.settings().links().has(entry)) {
                processes.requireFreeOutside(name, network);
            }
        }
    }

    /** A running network can only get more nodes. */
    private static void requireExtension(NetworkSettings running, NetworkSettings wanted) {
        if (running.names().stream().anyMatch(name -> !running.ports(name).equals(wanted.ports(name)))) {
            throw CommandFailure.refused(
                    "already-running",
                    "The running network uses other ports. Stop it first with ./rensa down, or start a second network"
                            + " with another RENSA_HOME.");
        }
        if (running.hasLab() != wanted.hasLab()) {
            throw CommandFailure.refused(
                    "already-running",
                    "The lab can be enabled or disabled only when a network starts. Stop it first: ./rensa down.");
        }
        if (wanted.nodeCount() < running.nodeCount()) {
            throw CommandFailure.refused(
                    "already-running",
                    "The network has " + running.nodeCount() + " nodes. Kill single ones with ./rensa kill node-"
                            + running.nodeCount() + ", or stop it first: ./rensa down.");
        }
    }

    private void prepare(StartPlan plan, NetworkSettings network) throws IOException {
        List<RunningProcess> running = processes.running();
        boolean grows =
                !running.isEmpty() && network.nodeCount() > home.settings().nodeCount();
        for (ProcessName name : grows ? network.names() : missing(network, running)) {
            // A missing program is refused before anything changes.
            processes.command(name, network);
        }
        stopOutdated(running, network);
        if (grows) {
            terminal.announce("The wallet and the explorer restart to use the new nodes.");
            processes.stop(
                    running.stream().filter(each -> !each.name().isNode()).toList(), _ -> {});
        }
        home.hideFromGit(terminal);
        boolean hadMembers = home.hasMembers();
        if (!plan.entersNetwork()) {
            genesis.begin();
        }
        plan.write(network);
        if (home.hasMembers() && !hadMembers) {
            // The list closes the nodes and the explorer.
            stopOutdated(processes.running(), network);
        }
        if (running.isEmpty()) {
            if (options.quorum != null && !home.hasGenesis()) {
                terminal.announce(new FaultTolerance(options.quorum).inWords());
            }
            genesis.install(new NodeProgram(home, terminal));
            FolderGroup.createIfMissing(home);
        }
        if (network.links().has(LinkEntry.LISTEN) && !network.links().has(LinkEntry.GROUP)) {
            String group = FolderGroup.inUse(home, network.links()).orElse("");
            home.remember(network.with(network.links().with(LinkEntry.GROUP, group)));
        }
        explainRoles(network.nodeCount(), validators(plan));
    }

    /** Stops the processes that run with other addresses or without the list of members. */
    private void stopOutdated(List<RunningProcess> running, NetworkSettings network) throws IOException {
        if (network.links().entries().isEmpty()
                && home.settings().links().entries().isEmpty()
                && !home.hasMembers()) {
            return;
        }
        List<RunningProcess> outdated = new ArrayList<>();
        for (RunningProcess process : running) {
            if (!LaunchSettings.ofService(process.name(), home, network).hasLinksOf(process)) {
                processes.command(process.name(), network);
                outdated.add(process);
            }
        }
        if (!outdated.isEmpty()) {
            processes.stop(outdated, line -> terminal.announce("  " + line + ", and restarts with its new settings"));
        }
    }

    /** People take the number of validators for the number of nodes. */
    private void explainRoles(int nodes, int validators) {
        if (nodes < validators) {
            terminal.note("Only " + nodes + " of the " + validators + " validators start, so the network may make no"
                    + " blocks. ./rensa up --nodes " + validators + " starts the others.");
        } else if (nodes > validators && options.quorum != null) {
            terminal.announce("The network has " + nodes + " nodes: " + validators + " voting and "
                    + (nodes - validators) + " following. With --nodes " + validators
                    + " it starts without followers.");
        }
    }

    private static List<ProcessName> missing(NetworkSettings network, List<RunningProcess> running) {
        List<ProcessName> missing = new ArrayList<>(network.names());
        running.forEach(process -> missing.remove(process.name()));
        return missing;
    }
}
