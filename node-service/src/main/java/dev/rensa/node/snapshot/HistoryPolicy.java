package dev.rensa.node.snapshot;

import dev.rensa.node.chain.BaseRules;
import dev.rensa.protocol.crypto.PublicKey;
import java.time.Duration;
import java.util.Optional;

/**
 * How much of the past a node wants.
 *
 * @param window how long it keeps blocks; empty for ever
 * @param self its key, which may be a validator's
 */
public record HistoryPolicy(SyncMode mode, Optional<Duration> window, PublicKey self) {

    /** Every block from block 0 on. */
    public static final HistoryPolicy ALL = new HistoryPolicy(SyncMode.FULL, Optional.empty(), PublicKey.ZERO);

    /** Whether an empty node begins with a state under any rules. */
    public boolean isSnapshot() {
        return mode == SyncMode.SNAPSHOT;
    }

    /** Whether a node that began at a checkpoint fetches the blocks before it. */
    boolean wantsAllBlocks() {
        return !isSnapshot() && window.isEmpty();
    }

    /** Whether an empty node begins at a checkpoint although older blocks may be available. */
    boolean prefers(BaseRules.ProvenBase base) {
        return isSnapshot() || (mode == SyncMode.AUTO && (window.isPresent() || base.isValidator(self)));
    }
}
