package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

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
            showNextSteps(network);
        }
        return network;
    }

    /** Returns the network's settings when all its services are healthy. */
    NetworkSettings start() throws IOException {
        options.requireConsistent();
        // Another user's network is a better reason than that user's folder.
        processes.running();
        HealthWait wait;
        NetworkSettings network;
        try (var _ = HomeAccess.lock(home, terminal)) {
            network = check();
            if (options.onlyChecks) {
                return network;
            }
            prepare(network);
            wait = new HealthWait(home, terminal, InstantSource.system());
            List<RunningProcess> running = processes.running();
            running.forEach(wait::watch);
            processes.launch(missing(network, running), network, wait);
        }
        for (ProcessName name : network.names()) {
            wait.await(name, network.readiness(name));
            row(name, wait.hasStarted(name) ? "is healthy after " + wait.seconds() + " s" : "is already running");
        }
        return network;
    }

    private NetworkSettings check() throws IOException {
        List<RunningProcess> running = processes.running();
        NetworkSettings network = options.applyTo(home, genesis.validators());
        network.requireDistinctPorts();
        genesis.requireFit(!running.isEmpty());
        if (!running.isEmpty()) {
            requireExtension(home.settings(), network);
        }
        processes.requireStartable(
                missing(network, running),
                network,
                "Stop that program, or choose other ports: ./rensa up --port-offset 100 changes all of them, and"
                        + " ./rensa up --help lists the options for single ones.");
        return network;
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

    private void prepare(NetworkSettings network) throws IOException {
        List<RunningProcess> running = processes.running();
        boolean grows =
                !running.isEmpty() && network.nodeCount() > home.settings().nodeCount();
        for (ProcessName name : grows ? network.names() : missing(network, running)) {
            // A missing program is refused before anything changes.
            processes.command(name, network);
        }
        if (grows) {
            terminal.announce("The wallet and the explorer restart to use the new nodes.");
            processes.stop(
                    running.stream().filter(each -> !each.name().isNode()).toList(), _ -> {});
        }
        network.write(home.settingsFile());
        home.hideFromGit(terminal);
        if (running.isEmpty()) {
            genesis.install(new NodeProgram(home, terminal));
            FolderGroup.createIfMissing(home);
        }
        explainRoles(network.nodeCount(), genesis.validators());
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

    private void showNextSteps(NetworkSettings network) throws IOException {
        terminal.say("");
        network.names().forEach(name -> row(name, network.url(name).toString()));
        terminal.say("");
        terminal.say("./rensa demo plays a payment, a crash and a recovery. ./rensa down stops the network.");
        if (home.hasGenesis()) {
            terminal.say("docs/tutorial.md opens a café with points. ./rensa help lists the commands.");
        }
        if (network.hasLab()) {
            terminal.say("Break the network on purpose in the lab: " + network.explorer() + "/lab");
        }
        terminal.say(
                genesis.hasFaucet()
                        ? "Open the wallet, press Get 10 test coins, and watch them travel in the explorer."
                        : "Open the wallet, make a payment, and watch it travel in the explorer.");
    }

    private void row(ProcessName name, String text) {
        terminal.announce(String.format(Locale.ROOT, "  %-10s %s", name, text));
    }
}
