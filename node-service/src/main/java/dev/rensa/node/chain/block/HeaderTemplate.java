package dev.rensa.node.chain.block;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.work.CompactTarget;

/**
 * The fields of the next block's header that do not depend on its transactions.
 *
 * @param rules the version of the block's rules
 * @param height one above the head's
 * @param parent the head
 * @param timestampMillis a time that the rules accept, as close to the clock's as they allow
 * @param stateRoot zero except at a checkpoint
 */
public record HeaderTemplate(
        int rules, long height, BlockHash parent, CompactTarget target, long timestampMillis, Hash stateRoot) {

    /** What the transactions of this block are applied with. */
    public BlockContext context(Genesis genesis) {
        return new BlockContext(rules, timestampMillis, genesis.coinSymbol());
    }
}
