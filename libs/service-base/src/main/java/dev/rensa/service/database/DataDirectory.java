package dev.rensa.service.database;

import dev.rensa.service.secret.GitIgnore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.jboss.logging.Logger;

/** The directory of a service's SQLite file. Keep a reference to it, or garbage collection releases the lock. */
public final class DataDirectory implements AutoCloseable {

    private static final Logger LOG = Logger.getLogger(DataDirectory.class);

    private final Path directory;
    private final String service;
    private final LockFile lockFile;

    /**
     * Names a directory without touching it.
     *
     * @param service as in the names of its settings
     */
    public DataDirectory(Path directory, String service) {
        this.directory = directory.toAbsolutePath();
        this.service = service;
        this.lockFile = new LockFile(this.directory.resolve(service + ".lock"));
    }

    public Path path() {
        return directory;
    }

    /** Creates the directory if it is missing, accessible only to its owner. */
    public void createPrivate() {
        if (Files.isDirectory(directory)) {
            return;
        }
        try {
            Files.createDirectories(Objects.requireNonNullElse(directory.getParent(), directory));
            if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createDirectory(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            } else {
                Files.createDirectory(directory);
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /**
     * Creates the directory if it is missing, and locks it until it is closed or the process ends. Two processes on one
     * SQLite file would each act on the other's data.
     */
    public void lock() {
        try {
            Files.createDirectories(directory);
            if (!lockFile.tryLock()) {
                throw new IllegalStateException("another " + service + " uses the data directory " + directory
                        + ": stop it, name another one with rensa." + service + ".data-dir, or let both use PostgreSQL"
                        + " (rensa." + service + ".postgresql.enabled)");
            }
            GitIgnore.addInRepository(directory, service + ".db*");
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Free space in bytes; the highest number if the system does not report it. */
    public long freeBytes() {
        try {
            return Files.getFileStore(directory).getUsableSpace();
        } catch (IOException e) {
            LOG.debugf(e, "The free space of %s is not known", directory);
            return Long.MAX_VALUE;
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

    private UncheckedIOException unusable(IOException e) {
        return new UncheckedIOException(
                "the data directory " + directory + " cannot be used: set rensa." + service
                        + ".data-dir to another one",
                e);
    }
}
