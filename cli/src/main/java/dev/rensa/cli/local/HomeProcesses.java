package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.host.HostAddresses;
import dev.rensa.protocol.member.Endpoint;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts and stops the services of a network. They outlive the command that has started them. */
public final class HomeProcesses {

    /**
     * Signals for the caller's job or terminal must not reach a service, and Java cannot start a new session. macOS has
     * no setsid, but has Perl. Each program replaces the one before, so the process id stays.
     */
    private static final List<String> DETACHED = List.of("bash", "-c", """
            trap '' INT HUP
            command -v setsid >/dev/null && exec setsid "$@"
            command -v perl >/dev/null && exec perl -e 'use POSIX; setsid; exec @ARGV or die $!' -- "$@"
            exec "$@"
            """, "rensa");

    private final NetworkHome home;
    private final Terminal terminal;
    private final AotCache cache;

    public HomeProcesses(NetworkHome home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
        this.cache = new AotCache(home.aotCache(), home.root());
    }

    /** Whether any service runs. Refuses those of another user. */
    public boolean anyRuns() throws IOException {
        return !running().isEmpty();
    }

    public List<RunningProcess> running() throws IOException {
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
    public void requireStartable(List<ProcessName> names, NetworkSettings network, String advice) throws IOException {
        if (running().stream().anyMatch(RunningProcess::wasMoved)) {
            throw CommandFailure.refused(
                    "folder-moved",
                    "The folder " + home.folder() + " was moved while its network ran. Stop it first: ./rensa down.");
        }
        if (!names.isEmpty()) {
            requireNoUnits();
        }
        requireNoOtherUser(names);
        requireFreePorts(names, network, advice);
    }

    /** Refuses data that is in use elsewhere. The caller holds the lock, so a program of a restore belongs to one that was killed. */
    public void requireNoOtherUser() throws IOException {
        requireNoOtherUser(ProcessName.all(ProcessName.MAX_NODES));
    }

    private void requireNoOtherUser(List<ProcessName> names) throws IOException {
        ChainSwap.endLeftPrograms(home);
        DataLocks.requireNoOtherUser(home, names);
    }

    private void requireFreePorts(List<ProcessName> names, NetworkSettings network, String advice) throws IOException {
        Set<Integer> taken = HealthProbe.takenAmong(
                names.stream().flatMap(name -> network.ports(name).stream()).toList());
        for (ProcessName name : names) {
            requireFreeOutside(name, network);
            for (int port : network.ports(name)) {
                if (taken.contains(port)) {
                    terminal.note("Port " + port + ", which " + name + " needs, is taken by another program.");
                }
            }
        }
        if (!taken.isEmpty()) {
            throw CommandFailure.refused("port-taken", advice);
        }
    }

    /** Refuses a taken port at the address that other machines use. */
    public void requireFreeOutside(ProcessName name, NetworkSettings network) throws IOException {
        String setting = name.isNode() ? LaunchSettings.PEER_HOST : LaunchSettings.SERVE_HOST;
        String host = LaunchSettings.ofService(name, home, network).toMap().getOrDefault(setting, NetworkSettings.HOST);
        int port = name.isNode() ? network.peerPort(name) : network.httpPort(name);
        if (!host.equals(NetworkSettings.HOST) && isTaken(host, port)) {
            throw CommandFailure.refused(
                    "port-taken",
                    name + " cannot listen at " + new Endpoint(host, port)
                            + ". Another program has this port, or only root may use it.");
        }
    }

    /** The service itself may have the port on loopback, so a wildcard stands for the other addresses. */
    private static boolean isTaken(String host, int port) {
        return HostAddresses.own(host).stream()
                .flatMap(HostAddresses::withoutWildcard)
                .anyMatch(address -> HostAddresses.has(address) && !HostAddresses.canBind(address, port));
    }

    /** systemd would start a stopped service again, and would not watch one that this command starts. */
    public void requireNoUnits() throws IOException {
        Optional<String> target = running().stream()
                .flatMap(each -> each.unit().map(unit -> unit.replaceFirst("-" + each.name() + "$", "")).stream())
                .findFirst();
        if (target.isPresent()) {
            // systemctl waits only for the units that it is given.
            String services = home.settings().names().stream()
                    .map(name -> " " + target.get() + "-" + name)
                    .collect(Collectors.joining());
            throw CommandFailure.refused(
                    "run-by-systemd",
                    "systemd runs this network, so nothing was changed. Use systemctl stop, start or restart with "
                            + target.get() + ".target" + services + ".");
        }
    }

    /** Does what precedes a start, and returns the command line for systemd. The caller holds the lock. */
    public List<String> prepareForUnit(ProcessName name) throws IOException {
        if (RunningProcess.find(home, name).isPresent()) {
            throw CommandFailure.refused("already-running", name + " is already running. Stop it: ./rensa down.");
        }
        requireNoOtherUser(List.of(name));
        requireFreePorts(List.of(name), home.settings(), "Stop that program first.");
        completeFolder();
        protect(name, home.settings());
        prepareFiles(name);
        return command(name, home.settings());
    }

    /** A folder of an earlier release, or one that has lost a service's data, may start without {@code up}. */
    private void protect(ProcessName name, NetworkSettings network) throws IOException {
        if (name.equals(ProcessName.WALLET) && home.isReal()) {
            RealNetwork.requireTls(network.links());
        }
        AdminKeys.provide(name, home, network);
    }

    /** Completes what an interrupted command has left half done. */
    private void completeFolder() throws IOException {
        new UnfinishedStart(home).requireNone();
        home.requireNetworkFiles();
        home.requireOwnKey();
        ValidatorSecrets.handOutKeys(home);
        ChainSwap.recover(home, terminal);
    }

    /** The caller holds the lock. */
    public void launch(List<ProcessName> names, NetworkSettings network, HealthWait wait) throws IOException {
        completeFolder();
        Map<ProcessName, List<String>> commands = new LinkedHashMap<>();
        for (ProcessName name : names) {
            protect(name, network);
            commands.put(name, command(name, network));
        }
        for (var each : commands.entrySet()) {
            wait.watch(each.getKey(), spawn(each.getKey(), each.getValue()));
        }
        Files.deleteIfExists(home.restartMark());
    }

    public List<String> command(ProcessName name, NetworkSettings network) throws IOException {
        Map<String, String> settings =
                LaunchSettings.ofService(name, home, network).toMap();
        ServiceCommand command = new ServiceCommand(name.kind(), settings, home.environment());
        return switch (packaging()) {
            case "" -> (isForDevelopment(network) ? command.withQuickStart() : command).ofJar(home.root());
            case "cache" ->
                cache.arguments(name.kind()).map(command::ofJava).orElseGet(() -> command.ofJar(home.root()));
            case "jvm" -> command.ofJar(home.root());
            case "native" -> command.ofNative(home.root());
            default ->
                throw CommandFailure.usage("RENSA_PACKAGING takes cache, jvm or native, not '" + packaging() + "'.");
        };
    }

    /** Empty if the user has chosen none. A systemd unit always names one. */
    private String packaging() {
        return terminal.variable("RENSA_PACKAGING").orElse("").toLowerCase(Locale.ROOT);
    }

    /** Only test networks have the lab by default. A network that other machines use may run for months. */
    private boolean isForDevelopment(NetworkSettings network) {
        OutsideLinks links = network.links();
        return network.hasLab() && !home.runsArchive() && !links.isShared() && !links.has(LinkEntry.SERVE);
    }

    /** The cache that the user has asked for, if it must still be recorded. */
    public Optional<AotCache> missingCache() {
        return Optional.of(cache).filter(_ -> packaging().equals("cache") && cache.isUsable() && !cache.isComplete());
    }

    private void prepareFiles(ProcessName name) throws IOException {
        forget(name);
        Files.createDirectories(home.temporary(name));
        Path log = home.log(name);
        if (Files.exists(log)) {
            Files.move(log, Path.of(log + ".previous"), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private Process spawn(ProcessName name, List<String> command) throws IOException {
        prepareFiles(name);
        Path log = home.log(name);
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
        DataLocks.requireNoOtherUser(home, names);
        List<RunningProcess> victims = new ArrayList<>();
        for (ProcessName name : names) {
            victims.add(RunningProcess.find(home, name)
                    .orElseThrow(() -> CommandFailure.refused("not-running", name + " is not running.")));
        }
        victims.forEach(RunningProcess::requireOurs);
        requireNoUnits();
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
        // Without a file with a process id, only a command such as node verify has the data.
        DataLocks.requireNoOtherUser(
                home,
                ProcessName.all(ProcessName.MAX_NODES).stream()
                        .filter(name -> Files.exists(home.pidFile(name)))
                        .toList());
        return running.stream().map(RunningProcess::name).toList();
    }

    public void stop(List<RunningProcess> processes, Consumer<String> report) throws IOException {
        requireNoUnits();
        processes.forEach(process -> process.handle().destroy());
        for (RunningProcess process : processes) {
            if (awaitEnd(process)) {
                report.accept(process.name() + " is down");
            } else {
                SystemProcesses.kill(process.handle());
                report.accept(process.name() + " did not end within " + SystemProcesses.STOP_TIME.toSeconds()
                        + " s and was killed");
            }
            forgetEnded(process.name());
        }
    }

    private boolean awaitEnd(RunningProcess process) {
        try (var _ = terminal.progress("  Stopping " + process.name())) {
            return SystemProcesses.awaitEnd(process.handle());
        }
    }

    /** Asks, stops all services, and deletes their data. */
    public void reset() throws IOException {
        requireNoUnits();
        HomeAccess.requireWritable(home);
        if (Files.exists(home.ownKeyFile()) && home.hasGenesis()) {
            terminal.note("This also deletes the node's key " + home.ownKeyFile() + " and the record of its votes.");
            terminal.note("A validator without that record counts as faulty until it votes again, and can stop the"
                    + " network. If it leaves for good, let the members vote it out first.");
        }
        terminal.confirm(
                "Stop the network and delete its chain, its wallets and its logs in " + home.folder() + "?",
                "Nothing was deleted.");
        try (var _ = HomeAccess.lock(home, terminal)) {
            requireNoOtherUser();
            stopAll(_ -> {});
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
        Files.deleteIfExists(home.unitScript(name));
        DurableFiles.deleteTree(home.temporary(name));
    }
}
