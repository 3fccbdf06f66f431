package dev.rensa.explorer.tree;

import dev.rensa.protocol.crypto.BlockHash;
import java.util.List;

/** Provides blocks and arrivals from before a restart. It may query a database and never throws. */
public interface TreeMemory {

    /** Blocks of all branches near a height, highest first. */
    List<TreeBlock> near(BlockHash network, long height);
}
