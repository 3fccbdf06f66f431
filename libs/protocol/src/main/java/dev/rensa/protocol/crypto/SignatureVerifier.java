package dev.rensa.protocol.crypto;

import fr.acinq.secp256k1.Secp256k1;
import fr.acinq.secp256k1.Secp256k1Exception;

/** Verifies signatures on secp256k1. */
@FunctionalInterface
public interface SignatureVerifier {

    /** BIP-340, with the results of {@link Schnorr#verify}. */
    boolean verify(PublicKey key, byte[] message32, Signature signature);

    /**
     * ECDSA. The caller must refuse a high s first, because implementations differ on it.
     *
     * @param key33 a compressed point of SEC 1
     */
    default boolean verifyEcdsa(byte[] key33, byte[] digest32, Signature signature) {
        try {
            return Secp256k1.get().verify(signature.toBytes(), digest32, key33);
        } catch (Secp256k1Exception e) {
            // The lengths are valid, so the key is not on the curve, or r is out of range.
            return false;
        }
    }

    /** A new verifier that is faster for keys that it has seen recently. Only one thread may use it. */
    static SignatureVerifier forOneThread() {
        return CachingVerifier.create();
    }
}
