package dev.rensa.explorer.index;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.execution.Effect;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.work.Work;

/**
 * A block with what follows from its place on the chain.
 *
 * @param work cumulative, up to and including this block
 * @param subsidy new coins
 */
public record ConnectedBlock(Block block, Work work, Amount subsidy) {

    /** What its miner receives. */
    public Effect.Credit reward() {
        return Effect.reward(block, subsidy);
    }
}
