package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A running service of a network. Another user or an earlier release may have started it.
 *
 * @param wasMoved whether the network's folder had another path at its start
 */
public record RunningProcess(ProcessName name, ProcessHandle handle, boolean wasMoved) {

    /** The command line of a service that systemd runs has this option, with the name of its unit. */
    public static final String UNIT_OPTION = "-Dsystemd.unit=";

    /** The system reuses the numbers of processes, so the command line must name the service's data too. */
    static Optional<RunningProcess> find(NetworkHome home, ProcessName name) throws IOException {
        Optional<ProcessHandle> process = number(home.pidFile(name)).flatMap(ProcessHandle::of);
        if (process.isEmpty()) {
            return Optional.empty();
        }
        String command = SystemProcesses.awaitCommandLine(process.get());
        String mark = " -D" + name.kind().dataSetting() + "=";
        if (command.contains(mark + home.data(name) + " ")) {
            return Optional.of(new RunningProcess(name, process.get(), false));
        }
        Matcher former = Pattern.compile(mark + "(/.*?)/" + name + " ").matcher(command);
        return process.filter(handle -> former.find() && hasLeft(Path.of(former.group(1)), home, name, handle))
                .map(handle -> new RunningProcess(name, handle, true));
    }

    /**
     * Tells a moved folder from a copy, whose original still names the process. A stranger with a reused number is
     * younger than the file that names it.
     */
    private static boolean hasLeft(Path former, NetworkHome home, ProcessName name, ProcessHandle process) {
        Path file = home.pidFile(name);
        try {
            Instant written = Files.getLastModifiedTime(file).toInstant();
            boolean isOlder = process.info()
                    .startInstant()
                    .filter(start -> start.isBefore(written.plusSeconds(10)))
                    .isPresent();
            Path formerFile = former.resolve(home.folder().relativize(file));
            boolean isNamedThere = number(formerFile).equals(Optional.of(process.pid()));
            return isNamedThere ? Files.isSameFile(formerFile, file) : isOlder;
        } catch (IOException _) {
            return false;
        }
    }

    static Optional<Long> number(Path pidFile) throws IOException {
        return DurableFiles.readValue(pidFile)
                .filter(text -> text.matches("[1-9][0-9]{0,8}"))
                .map(Long::valueOf);
    }

    Optional<String> unit() {
        Matcher option = Pattern.compile(" " + UNIT_OPTION + "(\\S+)").matcher(SystemProcesses.commandLine(handle));
        return option.find() ? Optional.of(option.group(1)) : Optional.empty();
    }

    /** Who has started it, if that was another user. */
    Optional<String> otherUser() {
        return handle.info().user().filter(user -> !user.equals(System.getProperty("user.name")));
    }

    /** Refuses a process that only another user can stop. */
    void requireOurs() {
        Optional<String> user = otherUser();
        if (user.isPresent() && !"root".equals(System.getProperty("user.name"))) {
            throw CommandFailure.refused(
                    "no-permission",
                    name + " (process " + handle.pid() + ") was started by " + user.get()
                            + ". Run ./rensa as that user or as root, or start a network of your own with another"
                            + " RENSA_HOME and --port-offset.");
        }
    }
}
