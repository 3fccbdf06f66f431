package dev.rensa.node.mining;

import dev.rensa.node.chain.block.HeaderTemplate;
import dev.rensa.node.mempool.Mempool;
import dev.rensa.protocol.crypto.PublicKey;

/** Assembles the next block. */
public final class BlockAssembler {

    private BlockAssembler() {}

    /**
     * Fills a block with the highest-paying transactions. To be called on the writer thread, so that head and mempool
     * are consistent.
     *
     * @param template what the chain asks of the header
     * @param maxBlockBytes maximum number of bytes of transactions, from the genesis
     * @param miner the account that receives subsidy and fees
     */
    public static BlockDraft draft(HeaderTemplate template, int maxBlockBytes, Mempool mempool, PublicKey miner) {
        return new BlockDraft(template, mempool.select(maxBlockBytes, template), maxBlockBytes, miner);
    }

    /** A draft, completed at once. */
    public static BlockTemplate assemble(HeaderTemplate template, int maxBlockBytes, Mempool mempool, PublicKey miner) {
        return draft(template, maxBlockBytes, mempool, miner).complete();
    }
}
