package dev.rensa.wallet.asset;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;

/** Encodes up to 100 operations. They are wrapped in a transaction with an empty sender and signature, so that the
 * protocol's codec serves. */
public final class OperationBytes {

    private static final Signature NO_SIGNATURE = Signature.of(new byte[Signature.LENGTH]);

    private OperationBytes() {}

    public static byte[] of(List<AssetOperation> operations) {
        return AssetBody.of(0, PublicKey.ZERO, 0, operations)
                .withSignature(NO_SIGNATURE)
                .toBytes();
    }

    public static List<AssetOperation> read(ByteReader in) {
        return ((AssetTransaction) Transaction.read(in)).operations();
    }
}
