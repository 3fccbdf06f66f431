package dev.rensa.node.chain.block;

import dev.rensa.protocol.block.Block;

/**
 * A block whose body matches its header and satisfies every rule that needs no account. Only {@code Chain.prepare}
 * creates one. Its signatures and its effect on the accounts still need to be checked.
 */
public final class CheckedBlock {
    private final Block block;
    private final byte[] body;

    public CheckedBlock(Block block, byte[] body) {
        this.block = block;
        this.body = body;
    }

    public Block block() {
        return block;
    }

    /** The body as it is stored. */
    public byte[] body() {
        return body;
    }
}
