package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Starts and stops the services of a network. They outlive the command that has started them. */
public final class HomeProcesses {

    /**
     * Ctrl+C and a closed terminal reach all programs of a command, but must end only its waiting. Java cannot start a
     * program with ignored signals. The shell then becomes the service, which leaves them ignored.
     */
    private static final List<String> DETACHED = List.of("bash", "-c", "trap '' INT HUP; exec \"$@\"", "rensa");

    private final NetworkHome home;
    private final Terminal terminal;

    public HomeProcesses(NetworkHome home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
    }

    /** Whether any service runs. Refuses those of another user. */
    public boolean anyRuns() throws IOException {
        return !running().isEmpty();
    }

    List<RunningProcess> running() throws IOException {
        List<RunningProcess> running = new ArrayList<>();
        for (ProcessName name : ProcessName.all(ProcessName.MAX_NODES)) {
            RunningProcess.find(home, name).ifPresent(running::add);
        }
        running.forEach(RunningProcess::requireOurs);
        running.sort(Comparator.comparing(process -> process.name().toString()));
        return running;
    }

    /** Starts services that are down, and waits until they are healthy. */
    public void start(List<ProcessName> names) throws IOException {
        HealthWait wait = new HealthWait(home, terminal, InstantSource.system());
        NetworkSettings network;
        try (var _ = HomeAccess.lock(home, terminal)) {
            network = home.settings();
            for (ProcessName name : names) {
                if (RunningProcess.find(home, name).isPresent()) {
                    throw CommandFailure.refused("already-running", name + " is already running.");
                }
            }
            requireStartable(names, network, "Stop that program first.");
            launch(names, network, wait);
        }
        names.forEach(name -> wait.await(name, network.readiness(name)));
    }

    /** Refuses taken ports and settings that cannot be used. The advice is a sentence about a taken port. */
    void requireStartable(List<ProcessName> names, NetworkSettings network, String advice) throws IOException {
        if (running().stream().anyMatch(RunningProcess::wasMoved)) {
            throw CommandFailure.refused(
                    "folder-moved",
                    "The folder " + home.folder() + " was moved while its network ran. Stop it first: ./rensa down.");
        }
        boolean isAnyTaken = false;
        for (ProcessName name : names) {
            LaunchSettings.ofService(name, home, network);
            for (int port : network.ports(name)) {
                if (HealthProbe.isTaken(port)) {
                    isAnyTaken = true;
                    terminal.note("Port " + port + ", which " + name + " needs, is taken by another program.");
                }
            }
        }
        if (isAnyTaken) {
            throw CommandFailure.refused("port-taken", advice);
        }
    }

    /** The caller holds the lock. What an interrupted command has left half done is completed first. */
    void launch(List<ProcessName> names, NetworkSettings network, HealthWait wait) throws IOException {
        NetworkGenesis.handOutKeys(home);
        ChainSwap.recover(home, terminal);
        Map<ProcessName, List<String>> commands = new LinkedHashMap<>();
        for (ProcessName name : names) {
            commands.put(name, command(name, network));
        }
        for (var each : commands.entrySet()) {
            wait.watch(each.getKey(), spawn(each.getKey(), each.getValue()));
        }
        Files.deleteIfExists(home.restartMark());
    }

    List<String> command(ProcessName name, NetworkSettings network) throws IOException {
        Map<String, String> settings =
                LaunchSettings.ofService(name, home, network).toMap();
        ServiceCommand command = new ServiceCommand(name.kind(), settings, home.environment());
        String packaging = terminal.variable("RENSA_PACKAGING").orElse("jvm");
        return switch (packaging.toLowerCase(Locale.ROOT)) {
            case "jvm" -> command.ofJar(home.root());
            case "native" -> command.ofNative(home.root());
            default -> throw CommandFailure.usage("RENSA_PACKAGING takes jvm or native, not '" + packaging + "'.");
        };
    }

    private Process spawn(ProcessName name, List<String> command) throws IOException {
        forget(name);
        Files.createDirectories(home.temporary(name));
        Path log = home.log(name);
        if (Files.exists(log)) {
            Files.move(log, Path.of(log + ".previous"), StandardCopyOption.REPLACE_EXISTING);
        }
        List<String> detached =
                Stream.concat(DETACHED.stream(), command.stream()).toList();
        Process process = ServiceEnvironment.apply(home.environment(), ServiceCommand.logging(detached, log))
                .directory(Files.createDirectories(home.data(name)).toFile())
                .start();
        try {
            Files.writeString(home.pidFile(name), process.pid() + "\n");
        } catch (IOException e) {
            // No later command could find it.
            process.destroyForcibly();
            throw e;
        }
        return process;
    }

    /** Kills services with SIGKILL, or none if one of them does not run. */
    public void kill(List<ProcessName> names) throws IOException {
        List<RunningProcess> victims = new ArrayList<>();
        for (ProcessName name : names) {
            victims.add(RunningProcess.find(home, name)
                    .orElseThrow(() -> CommandFailure.refused("not-running", name + " is not running.")));
        }
        victims.forEach(RunningProcess::requireOurs);
        for (RunningProcess victim : victims) {
            SystemProcesses.kill(victim.handle());
            forgetEnded(victim.name());
        }
    }

    /** Stops all services, and returns those that ran. It reports each one with a sentence. */
    public List<ProcessName> stopAll(Consumer<String> report) throws IOException {
        List<RunningProcess> running = running();
        stop(running, report);
        Files.deleteIfExists(home.restartMark());
        return running.stream().map(RunningProcess::name).toList();
    }

    void stop(List<RunningProcess> processes, Consumer<String> report) throws IOException {
        processes.forEach(process -> process.handle().destroy());
        for (RunningProcess process : processes) {
            if (SystemProcesses.awaitEnd(process.handle())) {
                report.accept(process.name() + " is down");
            } else {
                SystemProcesses.kill(process.handle());
                report.accept(process.name() + " did not end within " + SystemProcesses.STOP_TIME.toSeconds()
                        + " s and was killed");
            }
            forgetEnded(process.name());
        }
    }

    /** Asks, stops all services, and deletes their data. */
    public void reset() throws IOException {
        running();
        HomeAccess.requireWritable(home);
        terminal.confirm(
                "Stop the network and delete its chain, its wallets and its logs in " + home.folder() + "?",
                "Nothing was deleted.");
        try (var _ = HomeAccess.lock(home, terminal)) {
            stopAll(_ -> {});
            ChainSwap.endLeftPrograms(home);
            home.deleteNetwork();
        }
    }

    /** Another command may already have started the service again. */
    private void forgetEnded(ProcessName name) throws IOException {
        if (RunningProcess.find(home, name).isEmpty()) {
            forget(name);
        }
    }

    private void forget(ProcessName name) throws IOException {
        Files.deleteIfExists(home.pidFile(name));
        DurableFiles.deleteTree(home.temporary(name));
    }
}
