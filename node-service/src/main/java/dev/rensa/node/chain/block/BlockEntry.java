package dev.rensa.node.chain.block;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.work.Work;

/**
 * A block's entry in the header tree.
 *
 * @param work cumulative work up to and including this block
 */
public record BlockEntry(BlockHash hash, BlockHeader header, Work work, BlockState state) {

    public ChainHead asHead() {
        return new ChainHead(hash, header, work);
    }
}
