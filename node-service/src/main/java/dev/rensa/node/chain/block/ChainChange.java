package dev.rensa.node.chain.block;

import dev.rensa.protocol.block.Block;
import java.util.List;

/**
 * One step of the canonical chain from one head to another. A long move is reported in several steps of limited size.
 *
 * @param fork the last block that old and new chain share
 * @param disconnected abandoned blocks, from the old tip down; empty unless this is a reorganisation
 * @param connected new canonical blocks, ascending
 * @param head the new head
 */
public record ChainChange(ChainHead fork, List<Block> disconnected, List<Block> connected, ChainHead head) {

    public boolean isReorganisation() {
        return !disconnected.isEmpty();
    }
}
