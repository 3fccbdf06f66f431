package dev.rensa.service.database;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** Reserves an SQLite database for one process. Keep a reference to it, or garbage collection releases the lock. */
public final class LockFile implements Closeable {

    private static final System.Logger LOG = System.getLogger(LockFile.class.getName());

    private final Path file;
    private @Nullable FileLock held;

    public LockFile(Path file) {
        this.file = file;
    }

    /** Locks the file until this is closed or the process ends. Returns false if another process holds the lock. */
    public boolean tryLock() throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock taken = channel.tryLock();
            if (taken == null) {
                channel.close();
                return false;
            }
            held = taken;
        } catch (OverlappingFileLockException e) {
            LOG.log(System.Logger.Level.DEBUG, "this process has already locked {0}", file);
        }
        return true;
    }

    @Override
    public void close() throws IOException {
        FileLock taken = held;
        held = null;
        if (taken != null) {
            taken.acquiredBy().close();
        }
    }
}
