package dev.rensa.protocol.mnemonic;

import dev.rensa.protocol.crypto.PrivateKey;

/** The derivation path of a wallet's accounts: BIP-44 with SLIP-44's coin type of all test coins. */
public final class AccountPath {

    private static final int PURPOSE = 44 | ExtendedKey.HARDENED;
    private static final int COIN_TYPE = 1 | ExtendedKey.HARDENED;
    private static final int ACCOUNT = ExtendedKey.HARDENED;
    private static final int EXTERNAL = 0;

    private AccountPath() {}

    /** The path of an account, for people: {@code m/44'/1'/0'/0/i}. */
    public static String text(int index) {
        return "m/44'/1'/0'/0/" + index;
    }

    /** The key of an account below a seed; the caller destroys both. */
    public static PrivateKey derive(byte[] seed, int index) {
        try (ExtendedKey master = ExtendedKey.ofSeed(seed);
                ExtendedKey account = master.derive(PURPOSE, COIN_TYPE, ACCOUNT, EXTERNAL, index)) {
            return account.privateKey();
        }
    }
}
