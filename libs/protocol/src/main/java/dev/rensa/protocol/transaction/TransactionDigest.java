package dev.rensa.protocol.transaction;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.Signature;
import java.util.Arrays;

/** The 32-byte message that a transaction's signature covers. */
final class TransactionDigest {

    /** BIP-340 tag of the message that is signed. */
    private static final String TAG = "rensa/transaction";

    private TransactionDigest() {}

    static Signature sign(PrivateKey key, BlockHash network, byte[] unsigned, byte[] auxiliaryRandomness) {
        return Schnorr.sign(key, message(network, unsigned, unsigned.length), auxiliaryRandomness);
    }

    /** {@code taggedHash("rensa/transaction", block 0's hash ‖ the bytes before the signature)}. */
    static byte[] message(BlockHash network, byte[] encoded, int unsignedLength) {
        byte[] unsigned = unsignedLength == encoded.length ? encoded : Arrays.copyOf(encoded, unsignedLength);
        return Sha256.taggedHash(TAG, network.toBytes(), unsigned);
    }

    /** The same for a joint account, which may sign its policies after the body. */
    static byte[] message(BlockHash network, byte[] versionAndBody, byte[] policies) {
        return Sha256.taggedHash(TAG, network.toBytes(), versionAndBody, policies);
    }
}
