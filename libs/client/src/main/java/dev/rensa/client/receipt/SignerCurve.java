package dev.rensa.client.receipt;

import java.math.BigInteger;
import java.util.Optional;

/** Gives the package {@code joint} the ECDSA on secp256k1 that receipts use. Applications do not need it. */
public final class SignerCurve {

    /** The number of points. */
    public static final BigInteger ORDER = CurvePoint.N;

    private SignerCurve() {}

    /** The odd or even y that belongs to an x. Empty if the curve has no such point. */
    public static Optional<BigInteger> y(BigInteger x, boolean isOdd) {
        return CurvePoint.at(x, isOdd).map(CurvePoint::y);
    }

    /** Takes a compressed key, a digest and {@code r ‖ s} with the lower s, in hexadecimal digits. */
    public static boolean verify(String key, String digest, String signature) {
        return LowSEcdsa.verify(
                ProofBytes.unhex(key, 1 + ProofBytes.HASH_BYTES),
                ProofBytes.unhex(digest, ProofBytes.HASH_BYTES),
                ProofBytes.unhex(signature, ProofBytes.SIGNATURE_BYTES));
    }
}
