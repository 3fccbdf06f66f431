package dev.rensa.explorer.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The folder of the SQLite file, for one process. Keep a reference to it, or garbage collection releases the lock. */
final class DataFolder implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(DataFolder.class);

    private @Nullable FileLock held;

    private final Path folder;

    DataFolder(Path folder) {
        this.folder = folder.toAbsolutePath();
    }

    @Override
    public String toString() {
        return folder.toString();
    }

    /** Creates the directory if it is missing, and locks it until it is closed or the process ends. */
    void take() {
        try {
            Files.createDirectories(folder);
            FileChannel channel = FileChannel.open(
                    folder.resolve("explorer.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock taken = channel.tryLock();
            if (taken == null) {
                channel.close();
                throw new IllegalStateException("Another explorer uses the data folder " + folder
                        + ": stop it, name another one with rensa.explorer.data-dir, or let both use PostgreSQL"
                        + " (rensa.explorer.postgresql.enabled).");
            }
            held = taken;
        } catch (OverlappingFileLockException e) {
            LOG.debugf("This process has already locked %s", folder);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The data folder " + folder + " cannot be used; set rensa.explorer.data-dir to another one.", e);
        }
    }

    /** Releases the lock, because the service may restart within the same process. */
    @Override
    public void close() {
        FileLock taken = held;
        held = null;
        if (taken != null) {
            try {
                taken.acquiredBy().close();
            } catch (IOException e) {
                LOG.warnf("Could not release the lock of the data directory %s: %s", folder, e.getMessage());
            }
        }
    }
}
