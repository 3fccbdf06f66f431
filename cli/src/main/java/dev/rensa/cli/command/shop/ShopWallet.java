package dev.rensa.cli.command.shop;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.WalletDirectory;
import dev.rensa.client.request.NewWallet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the wallet for a till's key. A partner keeps its keys, so its wallet here only watches its address. */
public final class ShopWallet {

    private ShopWallet() {}

    /**
     * The wallet of a shop, which is created for an unknown address.
     *
     * @param shop a wallet, a contact or an address
     */
    public static RensaWallet findOrWatch(String shop, @Nullable String name, WalletSession session) {
        NameBook names = session.names();
        boolean isWallet = !NameBook.isAddress(shop)
                && (!names.wallets(shop).isEmpty() || names.contact(shop).isEmpty());
        RensaWallet wallet = isWallet ? names.wallet(shop) : withAddress(names.address(shop), name, session);
        if (name != null && !name.equals(wallet.label())) {
            throw CommandFailure.usage(
                    "This shop already has the name '" + wallet.label() + "'. Leave --shop-name out.");
        }
        return wallet;
    }

    private static RensaWallet withAddress(String address, @Nullable String name, WalletSession session) {
        RensaWallet wallet = session.names().holderOf(address).orElseGet(() -> watch(address, name, session));
        if (!wallet.address().equalsIgnoreCase(address)) {
            throw CommandFailure.usage("This address is a further account of the wallet " + NameBook.of(wallet)
                    + ". A till sells for the first account of a wallet.");
        }
        return wallet;
    }

    private static RensaWallet watch(String address, @Nullable String name, WalletSession session) {
        WalletDirectory wallets = session.rensa().wallets();
        String known = session.names().nameOf(address);
        String label = name == null ? known : name;
        NewWallet watching = NewWallet.labelled(label).watching(List.of(address));
        // A contact with this address may have the same name.
        RensaWallet wallet = label.equals(known) ? wallets.create(watching) : wallets.createDistinct(watching);
        session.terminal().note("Created the wallet " + label + ", which watches the shop's address.");
        return wallet;
    }
}
