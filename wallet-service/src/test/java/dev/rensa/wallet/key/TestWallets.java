package dev.rensa.wallet.key;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.Mnemonic;
import java.security.SecureRandom;
import java.util.List;

/** Adds wallets without a reference. */
public final class TestWallets {

    private TestWallets() {}

    /** A wallet and its recovery words. */
    public record Created(Wallet wallet, Mnemonic mnemonic) {}

    /** A wallet with random words, as releases up to 0.8 have created it. */
    public static Created create(Wallets wallets, String label) {
        return create(wallets, label, Mnemonic.generate(new SecureRandom(), 12), "");
    }

    public static Created create(Wallets wallets, String label, Mnemonic words, String passphrase) {
        Wallets.Derived derived = wallets.derive(new WalletName(label, null), words, passphrase.toCharArray());
        wallets.addDerived(derived, false);
        return new Created(derived.wallet(), words);
    }

    public static Wallet importMnemonic(Wallets wallets, String label, Mnemonic mnemonic) {
        return wallets.importMnemonic(new WalletName(label, null), mnemonic, new char[0], (_, write) -> write.run());
    }

    public static Wallet watch(Wallets wallets, String label, List<PublicKey> keys) {
        return wallets.watch(new WalletName(label, null), keys, (_, write) -> write.run());
    }
}
