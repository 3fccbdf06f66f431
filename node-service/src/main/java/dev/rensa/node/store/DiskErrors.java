package dev.rensa.node.store;

import java.nio.file.AccessDeniedException;
import java.util.Locale;

/** Turns disk errors of the operating system into advice for the operator. */
final class DiskErrors {
    private DiskErrors() {}

    static String advice(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        if (says(message, "no space left") || says(message, "disk quota exceeded")) {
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

    static boolean says(String message, String words) {
        return message.toLowerCase(Locale.ROOT).contains(words);
    }
}
