package dev.rensa.wallet.node;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;

/**
 * The network that the nodes belong to.
 *
 * @param hash block 0's hash, which commits to all rules
 * @param development whether the genesis gives coins to the faucet, whose key everybody knows
 * @param minimumFee least fee of a transaction by the genesis
 * @param subsidy new coins a block, before the first halving
 * @param halvingInterval blocks after which the subsidy halves, at least 1
 * @param spacingMillis target time between blocks
 * @param isQuorum whether validators make each block final
 * @param maxTransactionBytes of the largest transaction that fits into a block
 * @param checkpointInterval blocks between two state roots
 */
public record Network(
        BlockHash hash,
        String name,
        String addressPrefix,
        String coinSymbol,
        boolean development,
        Amount minimumFee,
        Amount subsidy,
        long halvingInterval,
        long spacingMillis,
        boolean isQuorum,
        int maxTransactionBytes,
        long checkpointInterval) {

    /**
     * Blocks from the one that holds a payment to the tip, both included, after which nothing undoes the payment.
     *
     * @param configured the configured number where blocks are mined
     */
    public int confirmations(int configured) {
        return isQuorum ? 1 : configured;
    }

    /** New coins of the block at a height. */
    public Amount subsidyAt(long height) {
        return Genesis.subsidyAt(height, subsidy, halvingInterval);
    }
}
