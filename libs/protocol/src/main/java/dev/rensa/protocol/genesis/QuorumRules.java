package dev.rensa.protocol.genesis;

import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.quorum.Validators;
import dev.rensa.protocol.work.CompactTarget;

/**
 * The rules of a network whose blocks become final by the votes of validators.
 *
 * @param validators of the first epoch
 * @param heartbeatMillis time after which a block is made without transactions, at least the spacing of blocks
 * @param rules the {@link RulesVersion} of block 0
 */
public record QuorumRules(Validators validators, long heartbeatMillis, int rules) {

    /** A network that begins with rules 1. */
    public QuorumRules(Validators validators, long heartbeatMillis) {
        this(validators, heartbeatMillis, RulesVersion.COIN);
    }

    /** Every block has this target, the easiest. Each has the work 1, so that work counts blocks. */
    public static final CompactTarget TARGET = CompactTarget.of(0x2100ffff);

    /** The least time between the blocks of a new network. It bounds the disk space and the processor time of blocks. */
    public static final long DEFAULT_SPACING_MILLIS = 10;
}
