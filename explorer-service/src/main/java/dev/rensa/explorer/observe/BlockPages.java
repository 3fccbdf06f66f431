package dev.rensa.explorer.observe;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.service.node.NodeUnavailableException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** Decodes packed blocks and verifies them against their headers. */
final class BlockPages {

    private BlockPages() {}

    /**
     * Decodes consecutive blocks.
     *
     * @param fromHeight height that the first one must have
     * @throws NodeUnavailableException if they are malformed, do not link, or do not match their headers
     */
    static List<Block> decode(byte[] packed, long fromHeight, URI node) {
        List<Block> blocks = new ArrayList<>();
        try {
            ByteReader reader = new ByteReader(packed);
            while (reader.remaining() > 0) {
                Block block = Block.read(reader);
                boolean links = blocks.isEmpty()
                        || block.header().parent().equals(blocks.getLast().hash());
                if (block.height() != fromHeight + blocks.size() || !links) {
                    throw new NodeUnavailableException("the blocks that " + node + " sent do not form a chain");
                }
                if (!block.computedRoot().equals(block.header().transactionsRoot())) {
                    throw new NodeUnavailableException("the node at " + node + " sent block " + block.hash()
                            + " with transactions that do not match its header");
                }
                blocks.add(block);
            }
        } catch (MalformedException e) {
            throw new NodeUnavailableException(
                    "the blocks that " + node + " sent cannot be read: " + e.getMessage(), e);
        }
        return blocks;
    }
}
