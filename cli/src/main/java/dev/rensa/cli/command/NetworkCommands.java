package dev.rensa.cli.command;

import dev.rensa.cli.demo.Demo;
import dev.rensa.cli.local.AotCache;
import dev.rensa.cli.local.ChildProgram;
import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.HomeProcesses;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.local.ProcessTable;
import dev.rensa.cli.local.join.Invitation;
import dev.rensa.cli.local.unit.SystemdUnits;
import dev.rensa.cli.local.up.NetworkStart;
import dev.rensa.cli.local.up.UpOptions;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.cli.training.AotTraining;
import dev.rensa.client.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts, stops and watches the network on this machine. */
public final class NetworkCommands {

    private static final String NAME = "a process, such as node-1, wallet or explorer";

    private NetworkCommands() {}

    @Command(
            name = "up",
            description = {
                "Start four validators, a wallet and an explorer.",
                "It builds first if the sources have changed. The options are remembered until reset."
            },
            footer = {"up", "up --nodes 1", "up --mine", "up --listen 192.0.2.10"})
    static void up(@Mixin UpOptions options, @Mixin Terminal terminal) throws IOException {
        NetworkHome home = NetworkHome.of(terminal);
        NetworkSettings network = new NetworkStart(home, options, terminal).run();
        if (!options.onlyChecks()) {
            new HomeProcesses(home, terminal).missingCache().ifPresent(cache -> record(cache, terminal));
        }
        if (terminal.wantsJson()) {
            terminal.result(fields(network.names(), network::url)
                    .with("join", Invitation.line(home).orElse(null))
                    .with(
                            "till",
                            network.servedUrl(ProcessName.WALLET)
                                    .map(url -> url + "/till")
                                    .orElse(null)));
        }
    }

    @Command(
            name = "units",
            description = "Print systemd units for the services of ./rensa up. See docs/operate/local-network.md.",
            footer = {"units", "units --directory units"})
    static void units(
            @Option(names = "--directory", paramLabel = "FOLDER", description = "write them into this folder instead")
                    @Nullable
                    Path directory,
            @Option(
                            names = "--prefix",
                            paramLabel = "NAME",
                            defaultValue = "rensa",
                            description = "the start of their names (default: rensa)")
                    String prefix,
            @Option(
                            names = "--prepare",
                            paramLabel = "NAME",
                            description = "what a unit runs before its service starts")
                    @Nullable
                    String starting,
            @Mixin Terminal terminal)
            throws IOException {
        NetworkHome home = NetworkHome.of(terminal);
        SystemdUnits units = new SystemdUnits(home, prefix, terminal);
        if (starting != null) {
            units.prepare(home.settings().named(starting));
            return;
        }
        JsonObject result = JsonObject.EMPTY;
        for (var unit : units.files().entrySet()) {
            result = result.with(unit.getKey(), unit.getValue());
            if (directory == null) {
                ("# " + unit.getKey() + "\n" + unit.getValue() + "\n").lines().forEach(terminal::say);
            } else {
                DurableFiles.write(directory.toAbsolutePath().resolve(unit.getKey()), unit.getValue());
                terminal.say(directory.resolve(unit.getKey()).toString());
            }
        }
        terminal.result(result);
        if (!units.omittedVariables().isEmpty()) {
            terminal.note("The units lack these variables: " + String.join(", ", units.omittedVariables())
                    + ". Put settings into " + home.folder() + "/NAME/config/application.properties.");
        }
        terminal.note(
                "Put the files into /etc/systemd/system. Then run ./rensa down, and as root: systemctl enable --now "
                        + prefix + ".target");
    }

    @Command(
            name = "down",
            description = "Stop the whole network, and keep its data. ./rensa up continues with it.",
            footer = "down")
    static void down(@Mixin Terminal terminal) throws IOException {
        NetworkHome home = NetworkHome.of(terminal);
        List<ProcessName> stopped = new HomeProcesses(home, terminal).stopAll(line -> terminal.announce("  " + line));
        terminal.say(
                stopped.isEmpty()
                        ? "Nothing is running."
                        : "The data is kept in " + home.folder() + ". ./rensa up continues with it.");
        report(stopped, _ -> "down", terminal);
    }

    @Command(name = "kill", description = "Kill processes without warning (SIGKILL).", footer = "kill node-1")
    static void kill(
            @Parameters(paramLabel = "NAME", defaultValue = "", description = NAME) List<String> words,
            @Mixin Terminal terminal)
            throws IOException {
        NetworkHome home = NetworkHome.of(terminal);
        List<ProcessName> names = named(words, home);
        new HomeProcesses(home, terminal).kill(names);
        names.forEach(name -> terminal.say(name + " was killed. Start it again with ./rensa start " + name + "."));
        report(names, _ -> "down", terminal);
    }

    @Command(
            name = "start",
            description = "Start processes that are down, and wait until they are healthy.",
            footer = "start node-1")
    static void start(
            @Parameters(paramLabel = "NAME", defaultValue = "", description = NAME) List<String> words,
            @Mixin Terminal terminal)
            throws IOException {
        NetworkHome home = NetworkHome.of(terminal);
        List<ProcessName> names = named(words, home);
        new HomeProcesses(home, terminal).start(names);
        NetworkSettings network = home.settings();
        names.forEach(name -> terminal.say(
                name + " " + ProcessTable.lockedState(name, network).orElse("is healthy") + ": " + network.url(name)));
        report(names, network::url, terminal);
    }

    @Command(
            name = "logs",
            description = "Show the last lines of all logs, or of some. --json names their files instead.",
            footer = {"logs", "logs node-1 wallet -f"})
    static void logs(
            @Parameters(paramLabel = "NAME", description = NAME) @Nullable List<String> words,
            @Option(
                            names = {"-f", "--follow"},
                            description = "go on showing new lines, also after a restart")
                    boolean follows,
            @Mixin Terminal terminal)
            throws IOException {
        NetworkHome home = NetworkHome.of(terminal);
        List<ProcessName> names =
                new ArrayList<>(words == null ? home.settings().names() : named(words, home));
        names.removeIf(name -> !Files.exists(home.log(name)));
        if (names.isEmpty()) {
            throw CommandFailure.refused("no-network", "There are no logs yet. Start a network first: ./rensa up.");
        }
        if (terminal.wantsJson()) {
            report(names, home::log, terminal);
            return;
        }
        List<String> tail = new ArrayList<>(List.of("tail", "-n", "100"));
        if (follows) {
            tail.add("-F");
        }
        names.forEach(name -> tail.add(home.log(name).toString()));
        // Either tail has said why, or the reader has closed the pipe.
        if (ChildProgram.run(new ProcessBuilder(tail).inheritIO(), () -> {}) != 0) {
            throw CommandFailure.explained(ExitStatus.REFUSED, "failed");
        }
    }

    @Command(
            name = "reset",
            description = {
                "Stop the whole network, and delete the chain, the wallets and the logs.",
                "It asks first, unless you add --yes."
            },
            footer = "reset --yes")
    static void reset(@Mixin Terminal terminal) throws IOException {
        new HomeProcesses(NetworkHome.of(terminal), terminal).reset();
        terminal.say("The chain, the wallets and the logs are deleted.");
        terminal.result(JsonObject.EMPTY);
    }

    @Command(
            name = "demo",
            description = "Play a payment, a crash, a recovery and, with validators, a café. It checks each step.",
            footer = "demo")
    static void demo(@Mixin WalletSession session) throws IOException {
        Terminal terminal = session.terminal();
        if (!session.isLocal() || terminal.wantsJson()) {
            throw CommandFailure.usage(
                    "The demo tells its story on the network of ./rensa up. Leave --wallet-url and --json out.");
        }
        NetworkHome home = NetworkHome.of(terminal);
        HomeProcesses processes = new HomeProcesses(home, terminal);
        if (!processes.anyRuns()) {
            throw CommandFailure.refused("no-network", "No network is running. Start one first: ./rensa up.");
        }
        if (home.settings().links().isShared()) {
            throw CommandFailure.refused(
                    "shared-network",
                    "The demo kills nodes and moves the clock, and other machines use this network. Start one for it"
                            + " with another RENSA_HOME and --port-offset 100.");
        }
        processes.requireNoUnits();
        if (!Demo.play(processes, home.settings(), session.rensa(), terminal.out())) {
            throw CommandFailure.refused(
                    "demo", "./rensa status and ./rensa logs may say more; ./rensa up starts again what is down.");
        }
    }

    private static List<ProcessName> named(List<String> words, NetworkHome home) {
        return words.stream().distinct().map(home.settings()::named).toList();
    }

    /** The result for programs has one field for each process. */
    private static void report(List<ProcessName> names, Function<ProcessName, Object> fact, Terminal terminal) {
        terminal.result(fields(names, fact));
    }

    private static JsonObject fields(List<ProcessName> names, Function<ProcessName, Object> fact) {
        JsonObject result = JsonObject.EMPTY;
        for (ProcessName name : names) {
            result = result.with(name.toString(), fact.apply(name).toString());
        }
        return result;
    }

    /** The network does not need the cache, so a failure is only noted. */
    private static void record(AotCache cache, Terminal terminal) {
        terminal.note("The network is ready. Recording its AOT cache takes a few minutes; Ctrl+C ends only that.");
        try {
            new AotTraining(cache).run();
        } catch (IOException | RuntimeException | LinkageError e) {
            String reason = e instanceof IOException failed ? UserFiles.reason(failed) + "." : e.getMessage();
            ("The cache cannot be recorded in " + cache.folder() + ": " + reason)
                    .lines()
                    .forEach(terminal::note);
        }
    }
}
