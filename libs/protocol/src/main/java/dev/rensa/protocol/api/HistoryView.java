package dev.rensa.protocol.api;

import org.jspecify.annotations.Nullable;

/**
 * Which blocks a node has, and which it keeps.
 *
 * @param oldestBlock the height from which it has all blocks; 0 if it has every block
 * @param windowMillis how long it keeps blocks; null for ever
 * @param backupHeight it deletes no block above this height; null if it waits for no backup
 */
public record HistoryView(
        long oldestBlock,
        @Nullable Long windowMillis,
        @Nullable Long backupHeight) {}
