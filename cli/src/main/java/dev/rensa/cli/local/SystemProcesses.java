package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Facts about any process of this machine that {@link ProcessHandle} does not give reliably. */
final class SystemProcesses {

    /** The services write their state continuously, so they need only a moment after SIGTERM. */
    static final Duration STOP_TIME = Duration.ofSeconds(20);

    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final boolean HAS_PROC = Files.isDirectory(Path.of("/proc/self"));

    /** A thread of the kernel never has arguments. */
    private static final int MAX_LOOKS = 50;

    private SystemProcesses() {}

    /** The arguments, each followed by a space. Java omits long ones on Linux, and those of other users on macOS. */
    static String commandLine(ProcessHandle process) {
        if (HAS_PROC) {
            return read(process, "cmdline").replace('\0', ' ');
        }
        ProcessBuilder ps = new ProcessBuilder("ps", "-ww", "-o", "command=", "-p", Long.toString(process.pid()));
        try (InputStream output = ps.start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8).strip() + " ";
        } catch (IOException _) {
            return process.info().commandLine().orElse("") + " ";
        }
    }

    /** The same for a service, which replaces its program twice when it starts. The arguments are empty meanwhile. */
    static String awaitCommandLine(ProcessHandle process) {
        String found = commandLine(process);
        for (int look = 1; found.isEmpty() && look < MAX_LOOKS && !hasEnded(process); look++) {
            LockSupport.parkNanos(PAUSE.toNanos());
            found = commandLine(process);
        }
        return found;
    }

    /** Waits for at most {@link #STOP_TIME}, and tells whether the process has released its ports and locks. */
    static boolean awaitEnd(ProcessHandle process) {
        long deadline = System.nanoTime() + STOP_TIME.toNanos();
        while (!hasEnded(process)) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return true;
    }

    /** SIGKILL. Returns when the process has ended. */
    static void kill(ProcessHandle process) {
        process.destroyForcibly();
        if (!awaitEnd(process)) {
            throw CommandFailure.refused(
                    "not-stopped", "Process " + process.pid() + " does not end. Stop it manually.");
        }
    }

    /** In a container nobody may collect an ended process, and Java counts it as alive. */
    static boolean hasEnded(ProcessHandle process) {
        return !process.isAlive() || isUncollected(read(process, "status"));
    }

    /** The state changes when the first thread ends. Ports and locks stay until the last one has ended. */
    static boolean isUncollected(String status) {
        return status.contains("State:\tZ") && status.contains("Threads:\t1\n");
    }

    private static String read(ProcessHandle process, String file) {
        try {
            byte[] content = Files.readAllBytes(Path.of("/proc", Long.toString(process.pid()), file));
            return new String(content, StandardCharsets.UTF_8);
        } catch (IOException _) {
            return "";
        }
    }
}
