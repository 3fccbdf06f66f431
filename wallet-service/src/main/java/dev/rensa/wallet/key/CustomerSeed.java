package dev.rensa.wallet.key;

import dev.rensa.protocol.mnemonic.InvalidMnemonicException;
import dev.rensa.protocol.mnemonic.Mnemonic;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.UUID;
import javax.crypto.KDF;
import javax.crypto.spec.HKDFParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * The secret from which every new wallet follows. It derives from the data key of the first vault, which never
 * changes. So every snapshot and backup has it, also one of an earlier release. The derivations must never change.
 */
final class CustomerSeed implements AutoCloseable {

    private static final String PLACE = "customer-seed";
    private static final int LENGTH = 32;

    /** The entropy of 12 words, and the size of a UUID. */
    private static final int DERIVED_LENGTH = 16;

    private final byte[] seed;

    private CustomerSeed(byte[] seed) {
        this.seed = seed;
    }

    /**
     * The seed of a vault or of a backup.
     *
     * @param sealed null unless the seed came from an earlier vault
     */
    static CustomerSeed of(byte[] dataKey, SecretBox box, @Nullable String sealed) {
        return new CustomerSeed(
                sealed == null ? expand(dataKey, "rensa/customer-seed", LENGTH) : box.open(sealed, PLACE));
    }

    boolean isSameAs(CustomerSeed other) {
        return MessageDigest.isEqual(seed, other.seed);
    }

    String sealWith(SecretBox box) {
        return box.seal(seed, PLACE);
    }

    /** The marks of a wallet's signatures depend on its id, so the id must return with the keys. */
    WalletId id(String name) {
        return new WalletId(UUID.nameUUIDFromBytes(expand(seed, "rensa/customer-id\n" + name, DERIVED_LENGTH))
                .toString());
    }

    ReferenceHash hashOf(String reference) {
        return new ReferenceHash(hash(reference), hash(new TypedReference(reference).plain()));
    }

    private String hash(String reference) {
        return HexFormat.of().formatHex(expand(seed, "rensa/erased-reference\n" + reference, DERIVED_LENGTH));
    }

    WalletSecret secret(String name) {
        byte[] entropy = expand(seed, "rensa/customer-words\n" + name, DERIVED_LENGTH);
        try {
            return new WalletSecret(Mnemonic.ofEntropy(entropy), new char[0]);
        } finally {
            Arrays.fill(entropy, (byte) 0);
        }
    }

    /**
     * The recovery words of a wallet that is no customer's. They depend on the passphrase, so that two wallets never share
     * words. It is normalised as in BIP-39, because keyboards encode the same text differently.
     *
     * @param count 12 or 24
     */
    Mnemonic words(String name, int count, char[] passphrase) {
        if (count != 12 && count != 24) {
            throw new InvalidMnemonicException("a new mnemonic has 12 or 24 words");
        }
        String purpose = "rensa/wallet-words\n" + count + "\n" + name + "\n"
                + Normalizer.normalize(new String(passphrase), Normalizer.Form.NFKD);
        byte[] entropy = expand(seed, purpose, count / 12 * DERIVED_LENGTH);
        try {
            return Mnemonic.ofEntropy(entropy);
        } finally {
            Arrays.fill(entropy, (byte) 0);
        }
    }

    private static byte[] expand(byte[] key, String purpose, int length) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveData(HKDFParameterSpec.ofExtract()
                            .addIKM(key)
                            .thenExpand(purpose.getBytes(StandardCharsets.UTF_8), length));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HKDF-SHA256 failed", e);
        }
    }

    @Override
    public void close() {
        Arrays.fill(seed, (byte) 0);
    }
}
