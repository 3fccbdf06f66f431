package dev.rensa.client.receipt;

import java.math.BigInteger;
import java.util.Arrays;

/** Verifies Schnorr signatures on secp256k1, as BIP-340 specifies. */
final class Bip340 {

    private Bip340() {}

    static boolean verify(byte[] key, byte[] message, byte[] signature) {
        byte[] nonce = Arrays.copyOf(signature, ProofBytes.HASH_BYTES);
        BigInteger r = new BigInteger(1, nonce);
        BigInteger s = new BigInteger(1, signature, ProofBytes.HASH_BYTES, ProofBytes.HASH_BYTES);
        BigInteger e = new BigInteger(1, ProofBytes.tagged("BIP0340/challenge", nonce, key, message)).mod(CurvePoint.N);
        // The point s·G − e·key. The key's point has an even y, so its negative has an odd one.
        return s.compareTo(CurvePoint.N) < 0
                && CurvePoint.at(new BigInteger(1, key), true)
                        .flatMap(negative -> negative.combine(s, e))
                        .filter(sum -> sum.x().equals(r) && !sum.y().testBit(0))
                        .isPresent();
    }
}
