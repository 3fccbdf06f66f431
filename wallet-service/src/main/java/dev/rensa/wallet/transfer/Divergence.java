package dev.rensa.wallet.transfer;

import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.Transaction;
import java.time.Instant;
import java.util.List;

/**
 * A disagreement between the chain and the database.
 *
 * @param type {@link NoticeType#CHAIN_AHEAD} or {@link NoticeType#CHAIN_BEHIND}
 * @param block the first block with forgotten transactions, or the highest block that was lost
 * @param detail sentences for the operator
 * @param atMillis when the wallet noticed it, in milliseconds since 1970-01-01 UTC
 */
public record Divergence(NoticeType type, BlockHash network, FollowedBlock block, String detail, long atMillis) {

    /** The chain has transactions of paying accounts that the database does not know. */
    public static Divergence ahead(BlockHash network, List<Block> blocks, List<Transaction> forgotten, long now) {
        Block first = blocks.stream()
                .filter(block -> block.transactions().contains(forgotten.getFirst()))
                .findFirst()
                .orElseThrow();
        return ahead(network, first.header(), forgotten, now);
    }

    /** The same with the header of the block that has the first of these transactions. */
    public static Divergence ahead(BlockHash network, BlockHeader first, List<Transaction> forgotten, long now) {
        return new Divergence(
                NoticeType.CHAIN_AHEAD,
                network,
                new FollowedBlock(first.height(), first.hash()),
                "the chain has transactions of this wallet's accounts that the database does not know: "
                        + forgotten.size() + " from height " + first.height() + " on, the first is "
                        + forgotten.getFirst().id()
                        + ". The keys were imported, another program uses them, or the database went back to before "
                        + Instant.ofEpochMilli(first.timestampMillis())
                        + ". In that case repeat the revocations, recoveries and new cards since its snapshot",
                now);
    }

    /** The chain lost blocks that the wallet had called final. */
    public static Divergence behind(BlockHash network, long fork, FollowedBlock lostTip, long now) {
        return new Divergence(
                NoticeType.CHAIN_BEHIND,
                network,
                lostTip,
                "the chain went back from height " + lostTip.height() + " to " + fork
                        + " and lost final blocks. Their transfers are submitted again, and their received payments"
                        + " are orphaned",
                now);
    }
}
