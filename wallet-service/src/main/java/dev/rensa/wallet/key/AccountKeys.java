package dev.rensa.wallet.key;

import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.AccountPath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The keys of a wallet's accounts. */
public final class AccountKeys {

    private AccountKeys() {}

    /** The path of an account, for people: {@code m/44'/1'/0'/0/i}. */
    public static String path(int index) {
        return AccountPath.text(index);
    }

    /** The public keys of the first accounts. */
    static List<PublicKey> publicKeys(WalletSecret secret, int count) {
        byte[] seed = secret.toSeed();
        try {
            List<PublicKey> keys = new ArrayList<>(count);
            for (int index = 0; index < count; index++) {
                try (PrivateKey key = AccountPath.derive(seed, index)) {
                    keys.add(key.publicKey());
                }
            }
            return keys;
        } finally {
            Arrays.fill(seed, (byte) 0);
        }
    }

    /** The key of an account, which the caller destroys. */
    static PrivateKey derive(WalletSecret secret, int index) {
        byte[] seed = secret.toSeed();
        try {
            return AccountPath.derive(seed, index);
        } finally {
            Arrays.fill(seed, (byte) 0);
        }
    }

    /** The key that signs for joint accounts, which the caller destroys. */
    static PrivateKey deriveSigner(WalletSecret secret) {
        byte[] seed = secret.toSeed();
        try {
            return AccountPath.deriveSigner(seed);
        } finally {
            Arrays.fill(seed, (byte) 0);
        }
    }
}
