package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The first part of {@code ./rensa status}: which processes run, and why others have ended. */
public final class ProcessTable {

    private ProcessTable() {}

    /**
     * The obstacles that the wallet's readiness probe names while it is up. The probe needs no API key, and also answers on
     * a machine that is too busy for the status.
     */
    public static List<String> walletObstacles(NetworkSettings network) {
        return HealthProbe.read(network.readiness(ProcessName.WALLET)).filter(probe -> probe.has("checks")).stream()
                .flatMap(probe -> probe.list("checks", check -> check).stream())
                .flatMap(check -> check.findObject("data").flatMap(data -> data.findText("obstacles")).stream())
                .flatMap(codes -> Stream.of(codes.split(", ", -1)))
                .toList();
    }

    /** What {@code up} and {@code start} say of a service whose probe is up. A locked vault leaves the probe up. */
    public static Optional<String> lockedState(ProcessName name, NetworkSettings network) {
        return name.equals(ProcessName.WALLET) && walletObstacles(network).contains("vault-locked")
                ? Optional.of("runs, but cannot pay until you unlock its vault")
                : Optional.empty();
    }

    /** What the table has shown. */
    public record Summary(boolean anyRuns, boolean walletWorks) {}

    /** Prints the table. */
    public static Summary print(NetworkHome home, Terminal terminal, boolean walletRefuses) throws IOException {
        if (!home.wasStarted()) {
            throw CommandFailure.refused(
                    "no-network",
                    "No network was started yet. Start one: ./rensa up. Or join one: ./rensa up --join TEXT.");
        }
        NetworkSettings network = home.settings();
        List<String> remarks = new ArrayList<>();
        boolean walletWorks = false;
        boolean anyRuns = false;
        boolean anyIsElsewhere = false;
        for (ProcessName name : network.names()) {
            Optional<RunningProcess> process = RunningProcess.find(home, name);
            boolean isElsewhere = process.isEmpty() && DataLocks.isHeld(home, name);
            boolean isHealthy = (process.isPresent() || isElsewhere) && HealthProbe.passes(network.readiness(name));
            walletWorks |= isHealthy && name.equals(ProcessName.WALLET);
            String state = process.map(running -> state(running, isHealthy, walletRefuses))
                    .orElseGet(() -> isElsewhere
                            ? "runs elsewhere: an unknown process has locked its data"
                            : down(name, network));
            terminal.announce(String.format(Locale.ROOT, "  %-10s %-24s %s", name, network.url(name), state));
            anyRuns |= process.isPresent();
            anyIsElsewhere |= isElsewhere;
            process.flatMap(_ -> OpenAddresses.ask(name, network))
                    .flatMap(OpenAddresses::describe)
                    .ifPresent(remarks::add);
            // The commands kill and down delete that file.
            if (process.isEmpty() && !isElsewhere && Files.exists(home.pidFile(name))) {
                remarks.addAll(whyEnded(name, home));
            }
        }
        if (ChainSwap.isUnfinished(home)) {
            remarks.add("A restore has not finished. ./rensa up completes it, and starts the network.");
        } else if (!anyRuns && !anyIsElsewhere && remarks.isEmpty()) {
            remarks.add(
                    new UnfinishedStart(home).advice().orElse("Nothing is running. ./rensa up starts the network."));
        }
        if (!remarks.isEmpty()) {
            terminal.say("");
            remarks.forEach(remark -> terminal.say("  " + remark));
        }
        return new Summary(anyRuns, walletWorks);
    }

    private static List<String> whyEnded(ProcessName name, NetworkHome home) {
        LogTail log = LogTail.of(home.log(name));
        if (Files.exists(home.unitScript(name))) {
            // The log then holds only the command that shows the journal.
            return List.of(name + " has ended. " + log.lastLine().orElse(""));
        }
        return log.lastError()
                .map(error -> List.of(
                        name + " has ended. Its last error: " + error,
                        "Remove the cause, and then run ./rensa start " + name + "."))
                .orElse(List.of());
    }

    private static String state(RunningProcess process, boolean isHealthy, boolean walletRefuses) {
        String number = "    process " + process.handle().pid();
        String health = isHealthy
                ? (walletRefuses && process.name().equals(ProcessName.WALLET) ? "cannot pay" : "is healthy") + number
                : "is not healthy" + number + ", see ./rensa logs " + process.name();
        return health
                + process.unit().map(unit -> ", unit " + unit).orElse("")
                + process.otherUser().map(user -> ", started by " + user).orElse("");
    }

    private static String down(ProcessName name, NetworkSettings network) {
        return HealthProbe.isTaken(network.httpPort(name)) ? "is down; another program uses its port" : "is down";
    }
}
