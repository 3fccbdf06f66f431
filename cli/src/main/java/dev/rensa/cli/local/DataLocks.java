package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;

/**
 * The locks that services hold on their data. They show a service whose process this command cannot see, as between a
 * dev container and its host. A service has no lock in its first seconds or with PostgreSQL, so a {@link RunningProcess}
 * counts too.
 */
final class DataLocks {

    private DataLocks() {}

    /** The test holds a free lock for an instant, in which a node would fail to start. So look for its process first. */
    static boolean isHeld(NetworkHome home, ProcessName name) {
        try {
            List<Path> files = name.isNode()
                    ? DurableFiles.list(home.chain(name), "ledger*").stream()
                            .map(store -> store.resolve("LOCK"))
                            .toList()
                    : List.of(home.data(name).resolve(name + ".lock"));
            return files.stream().anyMatch(DataLocks::isLocked);
        } catch (IOException _) {
            // This user cannot change that data either.
            return false;
        }
    }

    /** Refuses if a program other than the known process of a service uses its data. */
    static void requireNoOtherUser(NetworkHome home, List<ProcessName> names) throws IOException {
        for (ProcessName name : names) {
            if (RunningProcess.find(home, name).isEmpty() && isHeld(home, name)) {
                throw CommandFailure.refused(
                        "data-in-use",
                        "A program that this command cannot stop uses " + home.data(name)
                                + ". Stop it where it was started, for example in a container or on its host.");
            }
        }
    }

    private static boolean isLocked(Path file) {
        try (FileChannel channel = FileChannel.open(file)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (IOException _) {
            // The service has never run, or this user cannot change its data.
            return false;
        }
    }
}
