package dev.rensa.client.joint;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SHA512Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.macs.HMac;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.util.BigIntegers;

/**
 * Signs with the key of recovery words (BIP-39) at {@code m/48'/1'/0'/0'} (BIP-32). Only this class needs Bouncy Castle,
 * because the library's own curve arithmetic takes a time that depends on its input.
 */
final class WordsSignature {

    private static final int[] HARDENED_PATH = {48, 1, 0, 0};
    private static final int KEY_BYTES = 32;
    private static final int SEED_BITS = 512;
    private static final int SEED_ROUNDS = 2048;

    private WordsSignature() {}

    /** Returns {@code r ‖ s}. */
    static byte[] of(String words, String passphrase, byte[] digest) {
        ECDomainParameters curve = new ECDomainParameters(CustomNamedCurves.getByName("secp256k1"));
        byte[] extended = hmac(utf8("Bitcoin seed"), seed(words, passphrase));
        BigInteger key = new BigInteger(1, extended, 0, KEY_BYTES);
        for (int child : HARDENED_PATH) {
            byte[] data = ByteBuffer.allocate(1 + KEY_BYTES + Integer.BYTES)
                    .put((byte) 0)
                    .put(bytes(key))
                    .putInt(child | Integer.MIN_VALUE)
                    .array();
            extended = hmac(Arrays.copyOfRange(extended, KEY_BYTES, extended.length), data);
            key = key.add(new BigInteger(1, extended, 0, KEY_BYTES)).mod(curve.getN());
        }
        ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
        signer.init(true, new ECPrivateKeyParameters(key, curve));
        BigInteger[] signature = signer.generateSignature(digest);
        return ByteBuffer.allocate(2 * KEY_BYTES)
                .put(bytes(signature[0]))
                .put(bytes(signature[1]))
                .array();
    }

    private static byte[] seed(String words, String passphrase) {
        String sentence =
                words.toLowerCase(Locale.ROOT).replaceAll("\\P{L}+", " ").strip();
        PKCS5S2ParametersGenerator generator = new PKCS5S2ParametersGenerator(new SHA512Digest());
        generator.init(utf8(sentence), utf8("mnemonic" + passphrase), SEED_ROUNDS);
        return ((KeyParameter) generator.generateDerivedParameters(SEED_BITS)).getKey();
    }

    private static byte[] hmac(byte[] key, byte[] data) {
        HMac mac = new HMac(new SHA512Digest());
        mac.init(new KeyParameter(key));
        mac.update(data, 0, data.length);
        byte[] result = new byte[mac.getMacSize()];
        mac.doFinal(result, 0);
        return result;
    }

    private static byte[] bytes(BigInteger number) {
        return BigIntegers.asUnsignedByteArray(KEY_BYTES, number);
    }

    private static byte[] utf8(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKD).getBytes(StandardCharsets.UTF_8);
    }
}
