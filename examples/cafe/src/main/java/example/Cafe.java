package example;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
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
    private final RensaWallet cafe;

    /** Opens the café. The first time, it gets test coins and defines its points. */
    public Cafe(Rensa rensa) {
        this.rensa = rensa;
        this.cafe = rensa.wallets().getOrCreate("cafe");
        if (rensa.assets().find(POINT).isEmpty()) {
            rensa.faucet(Coins.of(10), cafe.address()).sendAndWait();
            cafe.define(NewAsset.of(POINT, "Café points").validity(DefaultValidity.months(6)).controllable())
                    .sendAndWait();
        }
    }

    /** Gives points for an order. The order's number is the idempotency key, so a second call gives nothing. */
    public void reward(String customer, long points, String order) {
        cafe.issue(Quantity.of(points, POINT), card(customer).address())
                .memo("order " + order)
                .idempotencyKey("reward-" + order)
                .sendAndWait();
    }

    /** Takes points as payment for an order. Returns false if the customer has too few. */
    public boolean charge(String customer, long points, String order) {
        try {
            card(customer).redeem(Quantity.of(points, POINT), cafe.address())
                    .memo("order " + order)
                    .idempotencyKey("charge-" + order)
                    .sendAndWait();
            return true;
        } catch (RefusalException e) {
            if (e.reason() == RefusalReason.INSUFFICIENT_FUNDS) {
                return false;
            }
            throw e;
        }
    }

    public Quantity points(String customer) {
        return card(customer).balance(POINT);
    }

    private RensaWallet card(String customer) {
        return rensa.wallets().getOrCreate(customer);
    }

    public static void main(String[] arguments) {
        try (Rensa rensa = Rensa.fromEnvironment()) {
            Cafe cafe = new Cafe(rensa);
            cafe.reward("taro", 500, UUID.randomUUID().toString());
            cafe.charge("taro", 120, UUID.randomUUID().toString());
            System.out.println("taro has " + cafe.points("taro"));
        }
    }
}
