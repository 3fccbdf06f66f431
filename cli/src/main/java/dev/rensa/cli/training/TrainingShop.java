package dev.rensa.cli.training;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.TillDesk;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.DefaultValidity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.request.Operation;
import java.time.LocalDate;

/** A shop whose customers pay with cards. Each sale spends points and earns new ones. */
final class TrainingShop {

    private static final String SYMBOL = "TRAIN";
    private static final int SALES_PER_VISIT = 12;

    private final Rensa rensa;
    private final RensaWallet issuer;
    private final TillDesk till;
    private final LocalDate today;

    /** Defines the points. */
    TrainingShop(Rensa rensa, RensaWallet issuer) {
        this.rensa = rensa;
        this.issuer = issuer;
        this.till = rensa.till(issuer.id());
        issuer.define(NewAsset.of(SYMBOL, "Points of the training")
                        .validity(DefaultValidity.months(6))
                        .controllable())
                .sendAndWait();
        this.today = rensa.assets().get(SYMBOL).today();
    }

    /** A new customer gets a card and three lots, buys several times, and returns one purchase. */
    void serve(String name) {
        RensaWallet customer = rensa.wallets().create(NewWallet.labelled(name));
        String card = rensa.cards().create(customer.id()).code().orElseThrow();
        issuer.perform(
                        Operation.issue(points(15), customer.address(), today.plusDays(10)),
                        Operation.issue(points(30), customer.address(), today.plusDays(20)),
                        Operation.issue(points(500), customer.address()))
                .sendAndWait();
        for (int sale = 0; sale < SALES_PER_VISIT; sale++) {
            till.sale(name + "-" + sale, card).spend(points(10)).earn(points(1)).sendAndWait();
        }
        till.refund(name + "-0").sendAndWait();
        till.balance(card, SYMBOL);
    }

    private static Quantity points(long amount) {
        return Quantity.of(amount, SYMBOL);
    }
}
