package dev.rensa.protocol.quorum;

import dev.rensa.protocol.block.BlockHeader;

/**
 * The meaning of a header's nonce on quorum networks.
 *
 * @param slot in which the block was proposed
 * @param endsEpoch whether the validators change with this block. Receipts need it: a verifier does not see the other
 *     headers of the epoch, and could not distinguish a proposed change from a decided one
 */
public record Proposal(long slot, boolean endsEpoch) {

    public static Proposal of(BlockHeader header) {
        return new Proposal(header.nonce() >>> 1, (header.nonce() & 1) == 1);
    }

    public long toNonce() {
        return slot << 1 | (endsEpoch ? 1 : 0);
    }
}
