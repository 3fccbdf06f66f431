package dev.rensa.node.lab;

/** Limits the total size of delayed messages on all links. Thread-safe. */
final class HeldBytes {

    private final long maximum;
    private long used;

    HeldBytes(long maximum) {
        this.maximum = maximum;
    }

    synchronized boolean take(long bytes) {
        if (used + bytes > maximum) {
            return false;
        }
        used += bytes;
        return true;
    }

    synchronized void release(long bytes) {
        used -= bytes;
    }
}
