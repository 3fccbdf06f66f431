package dev.rensa.protocol.joint;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.crypto.SignatureVerifier;
import fr.acinq.secp256k1.Secp256k1;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * ECDSA over secp256k1, by libsecp256k1. Joint accounts use it, because cloud key services and PKCS#11 devices offer no
 * Schnorr signatures. A signature is {@code r ‖ s}, 32 bytes each.
 */
public final class Ecdsa {

    /** Half the order of the group, rounded down. */
    private static final byte[] HIGHEST_S =
            HexFormat.of().parseHex("7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0");

    private Ecdsa() {}

    /** The key that verifies the signatures of a secret key. */
    public static SignerKey keyOf(PrivateKey key) {
        byte[] secret = key.toBytes();
        try {
            Secp256k1 library = Secp256k1.get();
            return ByteReader.decodeAll(library.pubKeyCompress(library.pubkeyCreate(secret)), SignerKey::read);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    /** Whether the signature is valid, and has the lower of its two values of s. Anybody can compute the higher one. */
    public static boolean verify(SignerKey key, byte[] digest32, Signature signature) {
        return verify(key, digest32, signature, Schnorr::verify);
    }

    static boolean verify(SignerKey key, byte[] digest32, Signature signature, SignatureVerifier verifier) {
        requireDigest(digest32);
        byte[] bytes = signature.toBytes();
        return Arrays.compareUnsigned(bytes, HIGHEST_S.length, bytes.length, HIGHEST_S, 0, HIGHEST_S.length) <= 0
                && verifier.verifyEcdsa(key.toBytes(), digest32, signature);
    }

    /** Signs with the nonce of RFC 6979, so the same key and digest give the same signature. */
    public static Signature sign(PrivateKey key, byte[] digest32) {
        requireDigest(digest32);
        byte[] secret = key.toBytes();
        try {
            return Signature.of(Secp256k1.get().sign(digest32, secret, null));
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    private static void requireDigest(byte[] digest32) {
        if (digest32.length != Sha256.LENGTH) {
            throw new IllegalArgumentException("expected a digest of 32 bytes, got " + digest32.length);
        }
    }
}
