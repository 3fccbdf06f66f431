package example;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.TillDesk;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.request.DefaultValidity;
import dev.rensa.client.request.NewAsset;
import java.util.UUID;

/** The points of a café: a customer earns them with an order, and spends them within six months. */
public final class Cafe {

    private static final String POINT = "POINT";

    private final Rensa rensa;
    private final TillDesk till;

    /** Opens the café. The first time, it gets test coins and defines its points. */
    public Cafe(Rensa rensa) {
        this.rensa = rensa;
        RensaWallet cafe = rensa.wallets().getOrCreate("cafe");
        if (rensa.assets().find(POINT).isEmpty()) {
            rensa.faucet(Coins.of(10), cafe.address()).sendAndWait();
            cafe.define(NewAsset.of(POINT, "Café points")
                            .validity(DefaultValidity.months(6))
                            .controllable())
                    .sendAndWait();
        }
        // An administrator names the shop. A program with a till's key calls rensa.till().
        this.till = rensa.till(cafe.id());
    }

    /** Gives a customer a card, and returns its code. The wallet service shows the code only this once. */
    public String enrol(String customer) {
        return rensa.cards()
                .create(rensa.wallets().createCustomer(customer, customer).id())
                .code()
                .orElseThrow();
    }

    /** Gives points for an order. Each order number counts once, so a second call gives nothing. */
    public void reward(String card, long points, String order) {
        till.sale(order, card).earn(Quantity.of(points, POINT)).sendAndWait();
    }

    /** Takes points as payment for an order. Returns false if the card has too few. */
    public boolean charge(String card, long points, String order) {
        try {
            till.sale(order, card).spend(Quantity.of(points, POINT)).sendAndWait();
            return true;
        } catch (RefusalException e) {
            if (e.reason() == RefusalReason.INSUFFICIENT_FUNDS) {
                return false;
            }
            throw e;
        }
    }

    public void undo(String order) {
        till.refund(order).sendAndWait();
    }

    public Quantity points(String card) {
        return till.balance(card, POINT).quantity();
    }

    public static void main(String[] arguments) {
        try (Rensa rensa = Rensa.fromEnvironment()) {
            Cafe cafe = new Cafe(rensa);
            String card = cafe.enrol("taro");
            cafe.reward(card, 500, UUID.randomUUID().toString());
            cafe.charge(card, 120, UUID.randomUUID().toString());
            System.out.println("taro has " + cafe.points(card));
        }
    }
}
