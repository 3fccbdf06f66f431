package dev.rensa.wallet.key;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.Mnemonic;
import java.util.List;

/** Adds wallets without a reference or a passphrase. */
public final class TestWallets {

    private TestWallets() {}

    public static Wallets.Created create(Wallets wallets, String label) {
        return wallets.create(new WalletName(label, null), 12, new char[0], (_, write) -> write.run());
    }

    public static Wallet importMnemonic(Wallets wallets, String label, Mnemonic mnemonic) {
        return wallets.importMnemonic(new WalletName(label, null), mnemonic, new char[0], (_, write) -> write.run());
    }

    public static Wallet watch(Wallets wallets, String label, List<PublicKey> keys) {
        return wallets.watch(new WalletName(label, null), keys, (_, write) -> write.run());
    }
}
