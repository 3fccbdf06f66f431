package dev.rensa.node.chain.block;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.work.Work;

/**
 * The tip of a chain of headers.
 *
 * @param work cumulative work up to and including this block
 */
public record ChainHead(BlockHash hash, BlockHeader header, Work work) {

    public long height() {
        return header.height();
    }
}
