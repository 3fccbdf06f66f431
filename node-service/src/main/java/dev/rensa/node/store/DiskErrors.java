package dev.rensa.node.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;

/** Turns disk errors of the operating system into advice for the operator. */
public final class DiskErrors {
    private DiskErrors() {}

    /** Whether a full or read-only disk has caused a failure. Java reports these errors only as text. */
    public static boolean isUnwritable(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .filter(cause -> cause instanceof IOException || cause instanceof RocksDBException)
                .map(cause -> String.valueOf(cause.getMessage()))
                .anyMatch(message -> isFull(message) || says(message, "read-only file system"));
    }

    static String advice(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (isFull(message)) {
            return "the disk is full. Free some space and start the node again; no confirmed data is lost";
        }
        if (says(message, "read-only file system")
                || says(message, "permission denied")
                || says(message, "operation not permitted")
                || cause instanceof AccessDeniedException) {
            return "it is not writable (" + message + "). Fix the permissions or the volume and start again";
        }
        if (says(message, "too many open files")) {
            return "this process has too many open files (" + message + "). Raise the limit (ulimit -n) to 4,096";
        }
        return message;
    }

    private static boolean isFull(String message) {
        return says(message, "no space left") || says(message, "disk quota exceeded");
    }

    static boolean says(String message, String words) {
        return message.toLowerCase(Locale.ROOT).contains(words);
    }
}
