package dev.rensa.protocol.crypto;

/** Verifies BIP-340 signatures, with the results of {@link Schnorr#verify}. */
@FunctionalInterface
public interface SignatureVerifier {

    boolean verify(PublicKey key, byte[] message32, Signature signature);

    /** A new verifier that is faster for keys that it has seen recently. Only one thread may use it. */
    static SignatureVerifier forOneThread() {
        return CachingVerifier.create();
    }
}
