package dev.rensa.wallet.key;

import jakarta.inject.Singleton;
import java.util.Arrays;
import java.util.function.Function;

/** Encrypts the secrets of other packages with the vault's data key. Thread-safe. */
@Singleton
public final class SealedTexts {

    private final Vault vault;

    public SealedTexts(Vault vault) {
        this.vault = vault;
    }

    /**
     * Seals a secret for the place named, and wipes it.
     *
     * @throws VaultLockedException if the vault is locked
     */
    public String seal(byte[] secret, String place) {
        try {
            return vault.box().seal(secret, place);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }

    /**
     * Decrypts what {@link #seal} produced for the same place, and wipes it after the reader returns.
     *
     * @throws VaultLockedException if the vault is locked
     * @throws VaultException if it does not open
     */
    public <T> T open(String sealed, String place, Function<byte[], T> reader) {
        byte[] secret = vault.box().open(sealed, place);
        try {
            return reader.apply(secret);
        } finally {
            Arrays.fill(secret, (byte) 0);
        }
    }
}
