package dev.rensa.explorer.app;

import dev.rensa.service.database.LockFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jboss.logging.Logger;

/** The directory of the SQLite file. Keep a reference to it, or garbage collection releases the lock. */
final class DataDirectory implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(DataDirectory.class);

    private final Path directory;
    private final LockFile lockFile;

    DataDirectory(Path directory) {
        this.directory = directory.toAbsolutePath();
        this.lockFile = new LockFile(this.directory.resolve("explorer.lock"));
    }

    @Override
    public String toString() {
        return directory.toString();
    }

    /** Creates the directory if it is missing, and locks it until it is closed or the process ends. */
    void take() {
        try {
            Files.createDirectories(directory);
            if (!lockFile.tryLock()) {
                throw new IllegalStateException("Another explorer uses the data directory " + directory
                        + ": stop it, name another one with rensa.explorer.data-dir, or let both use PostgreSQL"
                        + " (rensa.explorer.postgresql.enabled).");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The data directory " + directory + " cannot be used; set rensa.explorer.data-dir to another one.",
                    e);
        }
    }

    /** Releases the lock, because the service may restart within the same process. */
    @Override
    public void close() {
        try {
            lockFile.close();
        } catch (IOException e) {
            LOG.warnf("Could not release the lock of the data directory %s: %s", directory, e.getMessage());
        }
    }
}
