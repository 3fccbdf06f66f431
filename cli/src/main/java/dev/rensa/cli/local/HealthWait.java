package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Waits for services that start. It has no time limit, because a busy machine may need minutes. */
public final class HealthWait {

    private static final Duration REMINDER = Duration.ofSeconds(20);
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int SHOWN_CHARACTERS = 160;
    private static final int KILLED = 128 + 9;

    private final NetworkHome home;
    private final Terminal terminal;
    private final InstantSource clock;
    private final Instant began;
    private final Map<ProcessName, Process> started = new LinkedHashMap<>();
    private final List<RunningProcess> found = new ArrayList<>();

    public HealthWait(NetworkHome home, Terminal terminal, InstantSource clock) {
        this.home = home;
        this.terminal = terminal;
        this.clock = clock;
        this.began = clock.instant();
    }

    public void watch(ProcessName name, Process process) {
        started.put(name, process);
    }

    public void watch(RunningProcess process) {
        found.add(process);
    }

    public boolean hasStarted(ProcessName name) {
        return started.containsKey(name);
    }

    public long seconds() {
        return Duration.between(began, clock.instant()).toSeconds();
    }

    /** Returns when this service is healthy. Fails as soon as any watched one has ended. */
    public void await(ProcessName name, URI probe) {
        try (var _ = terminal.progress("  Waiting for " + name)) {
            poll(name, probe);
        }
    }

    private void poll(ProcessName name, URI probe) {
        Instant told = clock.instant();
        while (!HealthProbe.passes(probe)) {
            requireAllAlive();
            if (clock.instant().isAfter(told.plus(REMINDER))) {
                told = clock.instant();
                NetworkSettings network = home.settings();
                if (network.links().has(LinkEntry.NETWORK)) {
                    FirstNode.requireProspect(network);
                }
                String logged = LogTail.of(home.log(name))
                        .lastLine()
                        .map(HealthWait::shorten)
                        .map(line -> "; the last line of its log: " + line)
                        .orElse("");
                terminal.announce("  " + name + " is still starting after " + seconds() + " s" + logged);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Cuts a long line after a whole word, if it has one, and marks the cut. */
    static String shorten(String line) {
        if (line.length() <= SHOWN_CHARACTERS) {
            return line;
        }
        int space = line.lastIndexOf(' ', SHOWN_CHARACTERS);
        return line.substring(0, space > 0 ? space : SHOWN_CHARACTERS) + " …";
    }

    private void requireAllAlive() {
        started.forEach((name, process) -> {
            if (!process.isAlive()) {
                throw ended(name, process.exitValue());
            }
        });
        for (RunningProcess process : found) {
            if (SystemProcesses.hasEnded(process.handle())) {
                // Only its parent learns the status.
                throw ended(process.name(), 0);
            }
        }
    }

    private CommandFailure ended(ProcessName name, int status) {
        String how = switch (status) {
            case 0 -> "has ended";
            case KILLED -> "was killed (SIGKILL), perhaps because the memory ran out";
            default -> "has ended with status " + status;
        };
        LogTail.of(home.log(name)).reasonOfEnd().forEach(terminal::note);
        return CommandFailure.refused(
                "process-ended",
                name + " " + how + "; its log is " + home.log(name)
                        + ". The other services keep running; ./rensa down stops them.");
    }
}
