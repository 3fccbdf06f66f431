package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.HexFormat;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A transaction and its state. One of version 2 moves no coins except its fee, and those of holds. Its
 * {@code amount} and {@code validUntil} are 0, its {@code recipient} is the sender, and its {@code memo} is empty.
 *
 * @param networkId first four bytes of block 0's hash, eight hexadecimal digits
 * @param amount in mon
 * @param fee in mon
 * @param validUntil last height at which it may be mined, 0 for no limit
 * @param size bytes
 * @param state {@code mined}, {@code pending} (minable now) or {@code queued} (waits for an earlier nonce or for
 *     funds); in a block off the canonical chain {@code abandoned}
 * @param block hash of the canonical block that holds it, when mined
 * @param height height of that block
 * @param index position in that block, from 0
 * @param confirmations blocks from that one to the tip, itself included; 0 unless mined
 * @param missingNonce the sender's lowest nonce that is not minable yet, which a queued transaction waits for
 * @param isFinal whether nothing can undo it any more; never true where blocks are mined
 * @param version 2 for operations on assets; absent for a coin payment
 * @param operations of version 2, in their order
 * @param validUntilMillis of version 2: the latest time of a block that may contain it, 0 for no limit
 * @param joint only if the sender is a joint account. {@code signature} is then the last signer's, and {@code version}
 *     still names the kind of the body
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TransactionView(
        String id,
        String networkId,
        String sender,
        long nonce,
        String recipient,
        long amount,
        long fee,
        long validUntil,
        String memo,
        String signature,
        int size,
        @Schema(pattern = "mined|pending|queued|abandoned") String state,
        @Nullable String block,
        @Nullable Long height,
        @Nullable Integer index,
        long confirmations,
        @Nullable Long missingNonce,
        @JsonProperty("final") boolean isFinal,
        @Nullable Integer version,
        @Nullable List<OperationView> operations,
        @Nullable Long validUntilMillis,
        @Nullable JointView joint) {

    /** A transaction that no canonical block holds. */
    public static TransactionView of(
            Transaction transaction, String addressPrefix, String state, @Nullable Long missingNonce) {
        return view(transaction, addressPrefix, state, null, null, null, 0, missingNonce, false);
    }

    /** A transaction in a canonical block. */
    public static TransactionView ofMined(
            Transaction transaction,
            String addressPrefix,
            BlockHash block,
            long height,
            int index,
            long confirmations,
            boolean isFinal) {
        return view(transaction, addressPrefix, "mined", block.toHex(), height, index, confirmations, null, isFinal);
    }

    private static TransactionView view(
            Transaction transaction,
            String addressPrefix,
            String state,
            @Nullable String block,
            @Nullable Long height,
            @Nullable Integer index,
            long confirmations,
            @Nullable Long missingNonce,
            boolean isFinal) {
        CoinTransaction coin = transaction instanceof CoinTransaction it ? it : null;
        AssetTransaction assets = transaction instanceof AssetTransaction it ? it : null;
        return new TransactionView(
                transaction.id().toHex(),
                HexFormat.of().toHexDigits(transaction.networkId()),
                new Address(addressPrefix, transaction.sender()).toString(),
                transaction.nonce(),
                new Address(addressPrefix, coin == null ? transaction.sender() : coin.recipient()).toString(),
                coin == null ? 0 : coin.amount().mon(),
                transaction.fee().mon(),
                coin == null ? 0 : coin.validUntil(),
                coin == null ? "" : coin.memo(),
                transaction.signature().toHex(),
                transaction.size(),
                state,
                block,
                height,
                index,
                confirmations,
                missingNonce,
                isFinal,
                assets == null ? null : AssetTransaction.VERSION,
                assets == null ? null : operations(assets, addressPrefix),
                assets == null ? null : assets.validUntilMillis(),
                JointView.of(transaction).orElse(null));
    }

    private static List<OperationView> operations(AssetTransaction transaction, String addressPrefix) {
        return transaction.operations().stream()
                .map(operation -> OperationView.of(operation, addressPrefix))
                .toList();
    }
}
