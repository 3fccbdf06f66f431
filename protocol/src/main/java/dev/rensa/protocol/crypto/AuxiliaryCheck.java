package dev.rensa.protocol.crypto;

import fr.acinq.secp256k1.Secp256k1;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Finds which of a key's signatures were made with some auxiliary randomness (BIP-340). Signing each message again would
 * show that too, but this needs only two hashes per signature. It recovers the secret nonce {@code k = s − e·d} once,
 * and compares it with the nonce that the randomness gives. Not thread-safe.
 */
public final class AuxiliaryCheck implements AutoCloseable {

    private static final int LENGTH = 32;

    /** Negated if need be, so that its point has an even y. */
    private final byte[] secret;

    private final byte[] publicKey;

    /**
     * What is kept of a signature. A nonce would reveal the key, so it has only hashes.
     *
     * @param negated the signer negates every second nonce
     */
    public record Fingerprint(Hash message, Hash nonce, Hash negated) {}

    public AuxiliaryCheck(PrivateKey key) {
        byte[] given = key.toBytes();
        boolean isOdd = (Secp256k1.get().pubkeyCreate(given)[2 * LENGTH] & 1) == 1;
        this.secret = isOdd ? Secp256k1.get().privKeyNegate(given) : given.clone();
        this.publicKey = key.publicKey().toBytes();
        wipe(given);
    }

    /** Takes a valid signature of this key. */
    public Fingerprint fingerprint(byte[] message32, Signature signature) {
        byte[] r = Arrays.copyOf(signature.uncopied(), LENGTH);
        byte[] s = Arrays.copyOfRange(signature.uncopied(), LENGTH, 2 * LENGTH);
        byte[] challenge = Sha256.taggedHash("BIP0340/challenge", r, publicKey, message32);
        byte[] product = Secp256k1.get().privKeyTweakMul(secret, Secp256k1.get().privKeyNegate(challenge));
        byte[] nonce = Secp256k1.get().privKeyTweakAdd(product, s);
        byte[] negated = Secp256k1.get().privKeyNegate(nonce);
        Fingerprint fingerprint =
                new Fingerprint(Hash.of(message32), Hash.of(Sha256.hash(nonce)), Hash.of(Sha256.hash(negated)));
        wipe(product, nonce, negated);
        return fingerprint;
    }

    /** The names of those signatures that were made with this randomness. */
    public <N> List<N> madeWith(byte[] auxiliaryRandomness32, Map<N, Fingerprint> signatures) {
        byte[] masked = Sha256.taggedHash("BIP0340/aux", auxiliaryRandomness32);
        for (int i = 0; i < LENGTH; i++) {
            masked[i] ^= secret[i];
        }
        List<N> found = new ArrayList<>();
        signatures.forEach((name, each) -> {
            byte[] nonce = Sha256.taggedHash(
                    "BIP0340/nonce", masked, publicKey, each.message().toBytes());
            Hash hash = Hash.of(Sha256.hash(nonce));
            wipe(nonce);
            if (hash.equals(each.nonce()) || hash.equals(each.negated())) {
                found.add(name);
            }
        });
        wipe(masked);
        return found;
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
