package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Why a transaction is, or is not yet, mined, as this node sees it. Only the part for the current state is present.
 *
 * @param state {@code mined}, {@code pending} (minable now), {@code queued} (waits for a nonce or for funds),
 *     {@code gone} (waited here and left), {@code refused} (was offered and rejected) or {@code unknown}
 * @param code machine-readable: {@code mined}, {@code waits-for-block}, {@code nonce-gap}, {@code insufficient-funds},
 *     {@code not-found}, or the reason code for which it left or was refused
 * @param summary human-readable: what delays it, and what to do
 * @param height height of the tip that this was read at
 * @param validUntil last height at which it may be mined; absent when it has none or is not known any more
 * @param blocksLeft how many blocks may still include it, if it has a last height
 * @param validUntilMillis the latest time of a block that may contain it, if it waits and has such a deadline
 * @param operation position of the operation for which it left or was refused, from 0
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ExplanationView(
        String id,

        @Schema(pattern = "mined|pending|queued|gone|refused|unknown")
        String state,

        String code,
        String summary,
        long height,
        @Nullable Long validUntil,
        @Nullable Long blocksLeft,
        @Nullable MinedAt mined,
        @Nullable Place pending,
        @Nullable Lack queued,
        @Nullable Departure gone,
        @Nullable Long validUntilMillis,
        @Nullable Integer operation) {

    /** The explanation of a coin payment. */
    public ExplanationView(
            String id,
            String state,
            String code,
            String summary,
            long height,
            @Nullable Long validUntil,
            @Nullable Long blocksLeft,
            @Nullable MinedAt mined,
            @Nullable Place pending,
            @Nullable Lack queued,
            @Nullable Departure gone) {
        this(id, state, code, summary, height, validUntil, blocksLeft, mined, pending, queued, gone, null, null);
    }

    /**
     * Where it is mined.
     *
     * @param index position in the block, from 0
     * @param confirmations blocks from that one to the tip, itself included
     */
    public record MinedAt(String block, long height, int index, long confirmations) {}

    /**
     * The position in the fee order. At most 20,000 earlier transactions are counted; beyond that, each number is a
     * lower bound.
     *
     * @param position from 1
     * @param bytesAhead bytes of those that come before it
     * @param expectedBlocks in which block from now it comes at the present load, 1 for the next one
     * @param feePerKib what it pays, in mon per 1,024 bytes
     * @param arrivedMillis when it came
     */
    public record Place(int position, long bytesAhead, long expectedBlocks, long feePerKib, long arrivedMillis) {}

    /**
     * What it waits for.
     *
     * @param missingNonce the sender's lowest nonce that is not minable
     * @param lackingMon how much the balance lacks for the transaction with that nonce; absent when there is no such
     *     transaction
     * @param arrivedMillis when it came
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Lack(long missingNonce, @Nullable Long lackingMon, long arrivedMillis) {}

    /**
     * How it left, or was not taken.
     *
     * @param timeMillis when
     * @param replacedBy id of the transaction that took its nonce
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Departure(long timeMillis, @Nullable String replacedBy) {}
}
