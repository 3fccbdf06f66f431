package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** Checks that this user may use the folder of a network, and lets one command at a time change it. */
public final class HomeAccess {

    private HomeAccess() {}

    /** A folder that only another user may read would otherwise look like one in which nothing runs. */
    static void requireReadable(NetworkHome home) {
        for (Path folder : List.of(nearestExisting(home), home.run(), home.logs())) {
            if (Files.isDirectory(folder) && !(Files.isReadable(folder) && Files.isExecutable(folder))) {
                throw refusal("read", folder);
            }
        }
    }

    /** Looks at the folders of the services, and at the files directly in them. */
    static void requireWritable(NetworkHome home) throws IOException {
        requireWritable(nearestExisting(home));
        List<Path> folders = new ArrayList<>(List.of(home.run(), home.logs()));
        ProcessName.all(ProcessName.MAX_NODES).forEach(name -> folders.add(home.data(name)));
        for (Path folder : folders) {
            requireWritable(folder);
            DurableFiles.list(folder, "[!.]*").forEach(HomeAccess::requireWritable);
        }
    }

    /** Waits for the lock. It ends when the result is closed, or with this process. */
    public static FileChannel lock(NetworkHome home, Terminal terminal) throws IOException {
        requireWritable(home);
        Path file = Files.createDirectories(home.run()).resolve("lock");
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (channel.tryLock() == null) {
            terminal.note("Waiting for another ./rensa command that changes this network …");
            try (channel) {
                channel.lock();
            }
            // A reset has perhaps deleted the file meanwhile.
            return lock(home, terminal);
        }
        return channel;
    }

    private static void requireWritable(Path path) {
        if (!Files.isWritable(path) && Files.exists(path)) {
            throw refusal("write to", path);
        }
    }

    private static Path nearestExisting(NetworkHome home) {
        Path folder = home.folder();
        while (!Files.isDirectory(folder)) {
            folder = folder.resolveSibling("");
        }
        return folder;
    }

    private static CommandFailure refusal(String use, Path path) {
        String owner = owner(path);
        return CommandFailure.refused(
                "no-permission",
                owner.equals(System.getProperty("user.name"))
                        ? path + " is protected: ./rensa cannot " + use
                                + " it. Change its permissions, or set RENSA_HOME to another folder."
                        : "You may not " + use + " " + path + ", which belongs to " + owner
                                + ". Run ./rensa as that user, or set RENSA_HOME to a folder of your own.");
    }

    private static String owner(Path path) {
        try {
            return Files.getOwner(path).getName();
        } catch (IOException _) {
            return "another user";
        }
    }
}
