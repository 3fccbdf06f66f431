package dev.rensa.cli.local;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Starts and stops the processes that record the {@link AotCache} of a network while that network runs. */
public final class BackgroundTraining {

    /** The folder beside the caches in which the training's own network keeps its data. */
    public static final String SCRATCH = "scratch";

    private static final String MARK = "rensa-aot-training";
    private static final String FAILED = "failed";

    /**
     * Runs its arguments in a process group of their own, so that one signal ends all that they start. The group's
     * leader sends it too, however the training ends. If memory runs out, Linux kills this group before any service.
     */
    private static final String SUPERVISOR = """
        trap '' INT HUP
        set -m
        (
            set +m
            { echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null
            nice "$@" || touch failed
            rm -f training.pid
            kill -KILL 0
        ) &
        echo $! >training.pid
        """;

    private static final long NEEDED_MEMORY = 3L << 30;
    private static final long NEEDED_DISK = 2L << 30;
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofDays(1);
    private static final Pattern AVAILABLE = Pattern.compile("MemAvailable: *([0-9]+) kB");

    private final NetworkHome home;
    private final Path folder;

    public BackgroundTraining(NetworkHome home) {
        this.home = home;
        this.folder = home.aotCache();
    }

    /** Tells whether it has started a training. The caller holds the lock. */
    boolean start() throws IOException {
        long memory =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        String report = DurableFiles.readValue(Path.of("/proc/meminfo")).orElse("");
        return hasRoom(memory, report, home.folder().toFile().getUsableSpace())
                && start(List.of(
                        ServiceCommand.java(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx128m",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + Files.createDirectories(folder.resolve(SCRATCH)),
                        "-cp",
                        home.root().resolve("cli/target/rensa-cli/lib/*").toString(),
                        "dev.rensa.cli.training.AotTraining",
                        folder.toString(),
                        home.root().toString()));
    }

    /** Only the total knows a container's limit, and only Linux reports what is available. */
    static boolean hasRoom(long totalMemory, String memoryReport, long freeDisk) {
        Matcher available = AVAILABLE.matcher(memoryReport);
        return totalMemory >= 2 * NEEDED_MEMORY
                && (!available.find() || Long.parseLong(available.group(1)) * 1024 >= NEEDED_MEMORY)
                && freeDisk >= NEEDED_DISK;
    }

    boolean start(List<String> program) throws IOException {
        if (isRunning() || hasFailed()) {
            return false;
        }
        Files.writeString(Files.createDirectories(folder).resolve(".gitignore"), "*\n");
        Files.deleteIfExists(folder.resolve(FAILED));
        Files.deleteIfExists(log());
        List<String> command = new ArrayList<>(List.of("bash", "-c", SUPERVISOR, MARK));
        command.addAll(program);
        return run(isolate(ServiceCommand.logging(command, log())).directory(folder.toFile()));
    }

    /** Removes the user's variables, because one of them may name a real database, key or peer. */
    public static ProcessBuilder isolate(ProcessBuilder process) {
        process.environment().keySet().retainAll(Set.of("PATH", "LANG", "LC_ALL", "LC_CTYPE", "LD_LIBRARY_PATH"));
        return process;
    }

    public Path log() {
        return folder.resolve("training.log");
    }

    /** Whether a training has failed recently. It would probably fail again at every start. */
    public boolean hasFailed() {
        Instant failure = Instant.ofEpochMilli(folder.resolve(FAILED).toFile().lastModified());
        return failure.plus(PAUSE_AFTER_FAILURE).isAfter(Instant.now());
    }

    public boolean isRunning() throws IOException {
        return leader().isPresent();
    }

    /** Returns when all its processes have ended. Finished caches stay. */
    void stop() throws IOException {
        Optional<ProcessHandle> leader = leader();
        if (leader.isPresent()) {
            List<ProcessHandle> group =
                    Stream.concat(leader.stream(), leader.get().descendants()).toList();
            // Java cannot signal a group.
            if (run(new ProcessBuilder(
                    "bash", "-c", "kill -KILL -- -" + leader.get().pid()))) {
                group.forEach(SystemProcesses::kill);
            }
        }
        if (Files.isWritable(folder)) {
            Files.deleteIfExists(pidFile());
            DurableFiles.deleteTree(folder.resolve(SCRATCH));
        }
    }

    /** The system reuses the numbers of processes, so the command line must match too. */
    private Optional<ProcessHandle> leader() throws IOException {
        return Files.isReadable(pidFile())
                ? RunningProcess.number(pidFile())
                        .flatMap(ProcessHandle::of)
                        .filter(process -> SystemProcesses.commandLine(process).contains(" " + MARK + " "))
                : Optional.empty();
    }

    private Path pidFile() {
        return folder.resolve("training.pid");
    }

    private static boolean run(ProcessBuilder process) throws IOException {
        return process.start().onExit().join().exitValue() == 0;
    }
}
