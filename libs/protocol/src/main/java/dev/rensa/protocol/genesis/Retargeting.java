package dev.rensa.protocol.genesis;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.work.Asert;
import dev.rensa.protocol.work.CompactTarget;

/** How the target follows the hash power. On the wire a rule is its {@link #number()}. */
public enum Retargeting {
    /** The initial target for ever: for networks on which blocks are mined by hand and in bursts. */
    NONE(0),
    /** ASERT towards the spacing, with the half-life of the genesis. */
    ASERT(1);

    private final int number;

    Retargeting(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /**
     * The target that the block after a parent must have. Heights 0 and 1 have the initial target.
     *
     * @param anchorMillis the time of block 1 of the branch. ASERT's schedule starts one spacing before it, however long
     *     before that the genesis was written
     */
    public CompactTarget targetAfter(BlockHeader parent, long anchorMillis, Genesis genesis) {
        return this == NONE || parent.height() == 0
                ? genesis.initialTarget()
                : Asert.nextTarget(
                        genesis.initialTarget(),
                        anchorMillis - genesis.spacingMillis(),
                        1,
                        parent.timestampMillis(),
                        parent.height(),
                        genesis.spacingMillis(),
                        genesis.halfLifeMillis(),
                        genesis.easiestTarget());
    }
}
