package dev.rensa.protocol.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.HexFormat;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A signed transaction as JSON: either {@code raw}, its canonical bytes in hexadecimal, or all the other fields. The
 * additional fields of a {@link TransactionView} are ignored, so one node's response can be submitted to another.
 * A transaction of version 2 has only the form {@code raw}.
 *
 * <p>It has no constraints: the node checks it while it builds the transaction, because submission must be cheap.
 *
 * @param raw canonical bytes in hexadecimal; then nothing else is given
 * @param networkId first four bytes of block 0's hash, eight hexadecimal digits
 * @param amount in mon, at least 1
 * @param fee in mon, 0 when left out
 * @param validUntil last height at which it may be mined; 0 (no limit) when left out
 * @param memo up to 256 bytes of UTF-8, empty when left out
 * @param signature 64 bytes in hexadecimal
 * @param joint only if the sender is a joint account. {@code signature} may then be left out
 */
@JsonIgnoreProperties({"id", "size", "state", "block", "height", "index", "confirmations", "missingNonce", "final"})
// Generators call the parameters of the operation `transaction` TransactionRequest too.
@Schema(name = "SignedTransaction")
public record TransactionRequest(
        @Schema(
                pattern =
                        "^([0-9a-fA-F]{2}){167,423}$|^02[0-9a-fA-F]{252,}$|^0[34][0-9a-fA-F]{252,}$|^0[5-7][0-9a-fA-F]{252,}$")
        @Nullable
        String raw,

        @Schema(pattern = "^[0-9a-fA-F]{8}$") @Nullable String networkId,
        @Schema(pattern = TextFormats.ADDRESS) @Nullable String sender,
        @Nullable Long nonce,
        @Schema(pattern = TextFormats.ADDRESS) @Nullable String recipient,

        @Schema(minimum = "1", maximum = "" + Long.MAX_VALUE) @Nullable
        Long amount,

        @Nullable Long fee,
        @Nullable Long validUntil,
        @Nullable String memo,
        @Nullable String signature,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable JointView joint) {

    /** A request that carries the canonical bytes. */
    public static TransactionRequest ofRaw(String rawHex) {
        return new TransactionRequest(rawHex, null, null, null, null, null, null, null, null, null, null);
    }

    /** A request with the fields of a coin payment, without an empty memo or a {@code validUntil} of 0; else raw. */
    public static TransactionRequest of(Transaction signed, String addressPrefix) {
        if (!(signed instanceof CoinTransaction transaction) || signed.joint().isPresent()) {
            return ofRaw(HexFormat.of().formatHex(signed.toBytes()));
        }
        return new TransactionRequest(
                null,
                HexFormat.of().toHexDigits(transaction.networkId()),
                new Address(addressPrefix, transaction.sender()).toString(),
                transaction.nonce(),
                new Address(addressPrefix, transaction.recipient()).toString(),
                transaction.amount().mon(),
                transaction.fee().mon(),
                transaction.validUntil() == 0 ? null : transaction.validUntil(),
                transaction.memo().isEmpty() ? null : transaction.memo(),
                transaction.signature().toHex(),
                null);
    }
}
