package dev.rensa.protocol.crypto;

import fr.acinq.secp256k1.Secp256k1;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.DigestException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * Finds which of a key's signatures were made with some auxiliary randomness (BIP-340). Signing each message again would
 * show that too, but this needs only one block of SHA-256 and one of AES per signature. It recovers the secret nonce
 * {@code k = s − e·d} once, and compares it with the nonce that the randomness gives. Not thread-safe.
 */
public final class AuxiliaryCheck implements AutoCloseable {

    private static final int LENGTH = 32;
    private static final int AES_BLOCK = 16;

    /** Nonces that are encrypted with one call. */
    private static final int BATCH = 64;

    private static final byte[] NONCE_TAG = Sha256.hash("BIP0340/nonce".getBytes(StandardCharsets.UTF_8));

    /** Negated if need be, so that its point has an even y. */
    private final byte[] secret;

    private final byte[] publicKey;

    /** A pseudorandom function of single blocks. Its key follows from the private key. */
    private final Cipher cipher;

    /**
     * What is kept of a signature. Even a few bits of many nonces would reveal the key, so it has only 64 bits of the
     * encrypted nonce. Two nonces share those with a chance of 2⁻⁶⁴.
     */
    public static final class Fingerprint {

        private final byte[] message;
        private final long nonce;

        /** The signer negates every second nonce. */
        private final long negated;

        private Fingerprint(byte[] message, long nonce, long negated) {
            this.message = message;
            this.nonce = nonce;
            this.negated = negated;
        }
    }

    public AuxiliaryCheck(PrivateKey key) {
        byte[] given = key.toBytes();
        boolean isOdd = (Secp256k1.get().pubkeyCreate(given)[2 * LENGTH] & 1) == 1;
        this.secret = isOdd ? Secp256k1.get().privKeyNegate(given) : given.clone();
        this.publicKey = key.publicKey().toBytes();
        this.cipher = cipherOf(secret);
        wipe(given);
    }

    @SuppressWarnings("InsecureCryptoUsage") // Equal blocks must give equal results, and nothing is decrypted.
    private static Cipher cipherOf(byte[] secret) {
        byte[] key = Sha256.taggedHash("rensa/fingerprint", secret);
        try {
            Cipher aes = Cipher.getInstance("AES/ECB/NoPadding");
            aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, 0, AES_BLOCK, "AES"));
            return aes;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES is not available", e);
        } finally {
            wipe(key);
        }
    }

    private ByteBuffer encrypt(byte[] blocks, int count) {
        return ByteBuffer.wrap(cipher.update(blocks, 0, count * AES_BLOCK));
    }

    /** Takes a valid signature of this key. */
    public Fingerprint fingerprint(byte[] message32, Signature signature) {
        byte[] r = Arrays.copyOf(signature.uncopied(), LENGTH);
        byte[] s = Arrays.copyOfRange(signature.uncopied(), LENGTH, 2 * LENGTH);
        byte[] challenge = Sha256.taggedHash("BIP0340/challenge", r, publicKey, message32);
        byte[] product = Secp256k1.get().privKeyTweakMul(secret, Secp256k1.get().privKeyNegate(challenge));
        byte[] nonce = Secp256k1.get().privKeyTweakAdd(product, s);
        byte[] negated = Secp256k1.get().privKeyNegate(nonce);
        Fingerprint fingerprint = new Fingerprint(
                message32.clone(),
                encrypt(nonce, 1).getLong(),
                encrypt(negated, 1).getLong());
        wipe(product, nonce, negated);
        return fingerprint;
    }

    /** Those signatures that were made with this randomness. */
    public <N> List<N> madeWith(
            byte[] auxiliaryRandomness32, List<N> signatures, Function<N, Fingerprint> fingerprints) {
        byte[] masked = Sha256.taggedHash("BIP0340/aux", auxiliaryRandomness32);
        for (int i = 0; i < LENGTH; i++) {
            masked[i] ^= secret[i];
        }
        // These are two whole blocks of SHA-256, and the same for all signatures.
        MessageDigest prefix = Sha256.newDigest();
        List.of(NONCE_TAG, NONCE_TAG, masked, publicKey).forEach(prefix::update);
        List<N> found = new ArrayList<>();
        byte[] nonces = new byte[BATCH * AES_BLOCK + LENGTH];
        Fingerprint[] batch = new Fingerprint[BATCH];
        for (int first = 0; first < signatures.size(); first += BATCH) {
            int count = Math.min(BATCH, signatures.size() - first);
            for (int i = 0; i < count; i++) {
                batch[i] = fingerprints.apply(signatures.get(first + i));
                // The next nonce overwrites the second half of this one.
                writeNonce(prefix, batch[i].message, nonces, i * AES_BLOCK);
            }
            ByteBuffer encrypted = encrypt(nonces, count);
            for (int i = 0; i < count; i++) {
                long nonce = encrypted.getLong(i * AES_BLOCK);
                if (nonce == batch[i].nonce || nonce == batch[i].negated) {
                    found.add(signatures.get(first + i));
                }
            }
        }
        prefix.reset();
        wipe(masked, nonces);
        return found;
    }

    private static void writeNonce(MessageDigest prefix, byte[] message, byte[] target, int offset) {
        try {
            MessageDigest digest = (MessageDigest) prefix.clone();
            digest.update(message);
            digest.digest(target, offset, LENGTH);
        } catch (CloneNotSupportedException | DigestException e) {
            throw new IllegalStateException("could not continue a SHA-256 digest", e);
        }
    }

    @Override
    public void close() {
        wipe(secret);
    }

    private static void wipe(byte[]... secrets) {
        for (byte[] each : secrets) {
            Arrays.fill(each, (byte) 0);
        }
    }
}
