package dev.rensa.wallet.api.asset;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.key.Contact;
import dev.rensa.wallet.key.ContactStore;
import dev.rensa.wallet.key.WalletStore;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The names by which the caller knows the shops of a statement. */
@Singleton
final class ShopNames {

    private final WalletStore wallets;
    private final ContactStore contacts;
    private final Presenter presenter;
    private final Caller caller;

    ShopNames(WalletStore wallets, ContactStore contacts, Presenter presenter, Caller caller) {
        this.wallets = wallets;
        this.contacts = contacts;
        this.presenter = presenter;
        this.caller = caller;
    }

    /** By address: a wallet's reference or else its label, or the name of a contact. The command line says the same. */
    Map<String, String> of(StatementView statement) {
        WalletScope scope = caller.scope();
        Map<String, String> names = new HashMap<>();
        for (Contact contact : scope.isLimited() ? List.<Contact>of() : contacts.list()) {
            names.putIfAbsent(presenter.address(contact.key()), contact.name());
        }
        for (StatementView.ShopView shop : statement.shops()) {
            wallets.holderOf(Address.parse(shop.shop(), presenter.prefix()).key())
                    .filter(id -> scope.permits(id.value()))
                    .flatMap(wallets::find)
                    .ifPresent(wallet ->
                            names.put(shop.shop(), Objects.requireNonNullElse(wallet.reference(), wallet.label())));
        }
        return names;
    }
}
