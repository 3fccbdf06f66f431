package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A transaction and where it stands.
 *
 * @param amount in mon
 * @param fee in mon
 * @param validUntil last height at which it may be mined, 0 for always
 * @param size bytes
 * @param version 1 for a transfer of coins, 2 for operations on assets. Version 2 moves no coins except its fee: its
 *     {@code amount} is 0, its {@code recipient} is the sender, and its {@code memo} is empty
 * @param operations of version 2
 * @param validUntilMillis of version 2: the latest time of a block that may contain it, 0 for always
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TransactionInfo(
        String id,
        String sender,
        long nonce,
        String recipient,
        long amount,
        long fee,
        long validUntil,
        String memo,
        String signature,
        int size,
        TransactionStatus status,
        int version,
        @Nullable List<OperationInfo> operations,
        @Nullable Long validUntilMillis) {

    /**
     * The status of a transaction.
     *
     * @param confirmed whether the best chain holds it
     * @param state {@code mined}, {@code orphaned} (only an abandoned block holds it), {@code pending} or {@code
     *     queued}
     * @param block hash of the block that holds it
     * @param height height of that block
     * @param index position in that block, from 0
     * @param timestampMillis time of that block, milliseconds since 1970-01-01 UTC
     * @param confirmations blocks from that one to the tip, itself included
     * @param missingNonce the nonce that a queued transaction waits for
     * @param isFinal whether nothing can undo it any more; never true where blocks are mined
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record TransactionStatus(
            boolean confirmed,
            String state,
            @Nullable String block,
            @Nullable Long height,
            @Nullable Integer index,
            @Nullable Long timestampMillis,
            long confirmations,
            @Nullable Long missingNonce,
            @JsonProperty("final") boolean isFinal) {}
}
