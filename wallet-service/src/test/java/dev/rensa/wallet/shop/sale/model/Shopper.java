package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.asset.Day;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.shop.card.CardCode;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A customer, as the model remembers them. */
final class Shopper {

    final String reference;

    /** The lots that the card would have without {@link #purchases}. */
    final NavigableMap<Day, Long> ownLots = new TreeMap<>();

    /** Those since the customer last returned everything. */
    final List<Purchase> purchases = new ArrayList<>();

    Account account;
    CardCode card;

    Shopper(String reference, Account account, CardCode card) {
        this.reference = reference;
        this.account = account;
        this.card = card;
    }

    @Override
    public String toString() {
        return reference;
    }
}
