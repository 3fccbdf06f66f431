package dev.rensa.client.receipt;

import java.math.BigInteger;

/** Verifies ECDSA signatures on secp256k1 (SEC 1, 4.1.4), and accepts only the lower of the two values of s. */
final class LowSEcdsa {

    private LowSEcdsa() {}

    /** Takes a compressed key of 33 bytes, a digest of 32, and {@code r ‖ s} of 64. */
    static boolean verify(byte[] key, byte[] digest, byte[] signature) {
        BigInteger n = CurvePoint.N;
        BigInteger r = new BigInteger(1, signature, 0, ProofBytes.HASH_BYTES);
        BigInteger s = new BigInteger(1, signature, ProofBytes.HASH_BYTES, ProofBytes.HASH_BYTES);
        if (r.signum() == 0 || r.compareTo(n) >= 0 || s.signum() == 0 || s.compareTo(n.shiftRight(1)) > 0) {
            return false;
        }
        BigInteger inverse = s.modInverse(n);
        return CurvePoint.at(new BigInteger(1, key, 1, ProofBytes.HASH_BYTES), key[0] == 3)
                .flatMap(point -> point.combine(
                        new BigInteger(1, digest).multiply(inverse).mod(n),
                        r.multiply(inverse).mod(n)))
                .filter(sum -> sum.x().mod(n).equals(r))
                .isPresent();
    }
}
