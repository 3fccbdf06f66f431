package dev.rensa.service.database;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Reserves an SQLite database for one process. Keep a reference to it, or garbage collection releases the lock. */
public final class LockFile implements Closeable {

    private static final Logger LOG = Logger.getLogger(LockFile.class);

    /** Longer than a service needs to stop. Kubernetes starts the successor of a deleted pod while that pod stops. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);

    private final Path file;
    private @Nullable FileLock held;

    public LockFile(Path file) {
        this.file = file;
    }

    /** Locks the file until this is closed or the process ends. Returns false if another process keeps it for 30 s. */
    public boolean tryLock() throws IOException {
        return tryLock(TIMEOUT);
    }

    boolean tryLock(Duration timeout) throws IOException {
        if (lockIfFree()) {
            return true;
        }
        LOG.warnf("Another process has locked %s. Waiting up to %s s for it to stop", file, timeout.toSeconds());
        long began = System.nanoTime();
        while (System.nanoTime() - began < timeout.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            if (lockIfFree()) {
                return true;
            }
        }
        return false;
    }

    private boolean lockIfFree() throws IOException {
        FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            FileLock taken = channel.tryLock();
            if (taken == null) {
                channel.close();
                return false;
            }
            held = taken;
        } catch (OverlappingFileLockException e) {
            LOG.debugf("this process has already locked %s", file);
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
