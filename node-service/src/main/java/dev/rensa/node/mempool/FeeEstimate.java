package dev.rensa.node.mempool;

import dev.rensa.protocol.money.Amount;

/**
 * The fee that a transaction needs to be mined within some blocks.
 *
 * @param blocks counted from the next one
 * @param feePerKib mon per 1,024 bytes; 0 when the genesis' minimum is enough
 * @param transferFee the fee of a transfer without a memo, the smallest transaction
 * @param basis the reason for this fee
 */
public record FeeEstimate(int blocks, long feePerKib, Amount transferFee, Basis basis) {

    /** The basis of an estimate. */
    public enum Basis {
        /** There is no competition for block space, so the genesis' minimum applies. */
        MINIMUM,
        /** Waiting transactions with higher fees fill these blocks. */
        MEMPOOL,
        /** This many recent blocks were full, and the estimate exceeds the fee that they required. */
        RECENT_BLOCKS,
        /** The mempool is full and rejects lower fees. */
        ENTRY
    }
}
