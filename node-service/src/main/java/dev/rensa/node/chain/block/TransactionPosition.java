package dev.rensa.node.chain.block;

import dev.rensa.protocol.crypto.BlockHash;

/**
 * The position of a transaction on the canonical chain.
 *
 * @param index position in the block, from 0
 */
public record TransactionPosition(BlockHash block, long height, int index) {}
