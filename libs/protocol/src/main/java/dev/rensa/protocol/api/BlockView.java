package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A block.
 *
 * @param stateRoot 64 zeros except at checkpoint heights
 * @param targetBits the compact target, eight hexadecimal digits
 * @param miner address of the account that receives subsidy and fees; of the zero key for block 0
 * @param work cumulative work up to and including this block, a decimal number
 * @param canonical whether it is on the chain with the most work
 * @param confirmations blocks from this one to the tip, itself included; 0 when it is not canonical
 * @param subsidy new coins, in mon
 * @param fees sum of the fees, in mon
 * @param size bytes of the whole block
 * @param transactionCount how many transactions it holds
 * @param transactions the transactions in order
 * @param isFinal whether nothing can undo it any more; never true where blocks are mined
 * @param finality how the validators decided; null where blocks are mined
 */
public record BlockView(
        long height,
        String hash,
        String parent,
        String transactionsRoot,
        String stateRoot,
        long timestampMillis,
        String targetBits,
        String miner,
        long nonce,
        String work,
        boolean canonical,
        long confirmations,
        long subsidy,
        long fees,
        int size,
        int transactionCount,
        List<TransactionView> transactions,
        @JsonProperty("final") boolean isFinal,
        @Nullable FinalityView finality) {}
