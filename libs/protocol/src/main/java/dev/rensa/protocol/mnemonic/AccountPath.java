package dev.rensa.protocol.mnemonic;

import dev.rensa.protocol.crypto.PrivateKey;

/** The derivation path of a wallet's accounts: BIP-44 with SLIP-44's coin type of all test coins. */
public final class AccountPath {

    private static final int PURPOSE = 44 | ExtendedKey.HARDENED;
    private static final int SIGNER_PURPOSE = 48 | ExtendedKey.HARDENED;
    private static final int COIN_TYPE = 1 | ExtendedKey.HARDENED;
    private static final int ACCOUNT = ExtendedKey.HARDENED;
    private static final int EXTERNAL = 0;

    private AccountPath() {}

    /** The path of an account, for people: {@code m/44'/1'/0'/0/i}. */
    public static String text(int index) {
        return "m/44'/1'/0'/0/" + index;
    }

    /**
     * The key that signs for joint accounts, at {@code m/48'/1'/0'/0'}. It is no account's key, so no key makes
     * signatures of two schemes. The caller destroys seed and key.
     */
    public static PrivateKey deriveSigner(byte[] seed) {
        try (ExtendedKey master = ExtendedKey.ofSeed(seed);
                ExtendedKey signer = master.derive(SIGNER_PURPOSE, COIN_TYPE, ACCOUNT, ExtendedKey.HARDENED)) {
            return signer.privateKey();
        }
    }

    /** The key of an account below a seed; the caller destroys both. */
    public static PrivateKey derive(byte[] seed, int index) {
        try (ExtendedKey master = ExtendedKey.ofSeed(seed);
                ExtendedKey account = master.derive(PURPOSE, COIN_TYPE, ACCOUNT, EXTERNAL, index)) {
            return account.privateKey();
        }
    }
}
