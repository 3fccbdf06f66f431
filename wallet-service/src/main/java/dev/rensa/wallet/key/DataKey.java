package dev.rensa.wallet.key;

import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** The vault's encryption key while it is exported or imported. {@link #close()} wipes it. */
public final class DataKey implements AutoCloseable {

    private final byte[] key;
    private final SecretBox box;

    private DataKey(byte[] key, SecureRandom random) {
        this.key = key;
        this.box = new SecretBox(key, random);
    }

    /**
     * Returns the data key of a vault.
     *
     * @throws VaultLockedException if it is locked
     */
    public static DataKey of(Vault vault) {
        return new DataKey(vault.copyDataKey(), new SecureRandom());
    }

    /**
     * Reads what {@link #toBase64()} wrote.
     *
     * @throws VaultException if it is no key
     */
    public static DataKey ofBase64(String text, SecureRandom random) {
        try {
            byte[] key = Base64.getDecoder().decode(text);
            if (key.length == SecretBox.KEY_LENGTH) {
                return new DataKey(key, random);
            }
        } catch (IllegalArgumentException e) {
            throw new VaultException("the backup's data key cannot be read", e);
        }
        throw new VaultException("the backup's data key does not have " + SecretBox.KEY_LENGTH + " bytes");
    }

    /** Returns the key as text, which must be written only to encrypted files. */
    public String toBase64() {
        return Base64.getEncoder().encodeToString(key);
    }

    /**
     * Opens a secret that was sealed with this key and seals it with another vault's.
     *
     * @throws VaultException if it does not open
     */
    public String reseal(String sealed, String place, Vault vault) {
        byte[] secret = box.open(sealed, place);
        try {
            return vault.box().seal(secret, place);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    /**
     * Gives another vault the customers' seed that belongs to this key.
     *
     * @param sealed see {@link Vault#sealedSeed}
     */
    public void passSeed(@Nullable String sealed, Vault vault) {
        try (CustomerSeed seed = seed(sealed)) {
            vault.replaceSeed(seed);
        }
    }

    /** Whether a vault has the seed that belongs to this key, and therefore continues the same wallets. */
    public boolean sharesSeed(@Nullable String sealed, Vault vault) {
        try (CustomerSeed own = seed(sealed);
                CustomerSeed other = vault.seed()) {
            return own.isSameAs(other);
        }
    }

    CustomerSeed seed(@Nullable String sealed) {
        return CustomerSeed.of(key, box, sealed);
    }

    @Override
    public void close() {
        Arrays.fill(key, (byte) 0);
        box.destroy();
    }

    @Override
    public String toString() {
        return "DataKey[hidden]";
    }
}
