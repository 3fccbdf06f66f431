package dev.rensa.node.chain.block;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;

/** A known header and the unverified bytes of its body. */
public final class UncheckedBlock {
    private final BlockHash hash;
    private final BlockHeader header;
    private final byte[] body;

    /** Takes the array without copying it; it must not be modified afterwards. */
    public UncheckedBlock(BlockEntry entry, byte[] body) {
        this.hash = entry.hash();
        this.header = entry.header();
        this.body = body;
    }

    public BlockHash hash() {
        return hash;
    }

    /** Length of the body in bytes. */
    public int size() {
        return body.length;
    }

    public BlockHeader header() {
        return header;
    }

    public byte[] body() {
        return body;
    }
}
