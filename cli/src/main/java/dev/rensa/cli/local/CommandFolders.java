package dev.rensa.cli.local;

import dev.rensa.cli.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The temporary folders of one command. A signal's thread may close them too. */
public final class CommandFolders implements AutoCloseable {

    private final Terminal terminal;
    private final List<Path> folders = new ArrayList<>();

    public CommandFolders(Terminal terminal) {
        this.terminal = terminal;
    }

    public synchronized Path createIn(Path parent) throws IOException {
        folders.add(Files.createTempDirectory(parent, "rensa-command").toAbsolutePath());
        return folders.getLast();
    }

    @Override
    public synchronized void close() {
        for (Path folder : folders) {
            try {
                DurableFiles.deleteTree(folder);
            } catch (IOException e) {
                terminal.note("The temporary folder " + folder + " could not be deleted: " + e + ".");
            }
        }
    }
}
