package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.Instant;

/**
 * A refund of a sale, or of a part of it.
 *
 * @param json the wallet's whole answer, with {@code refund} and {@code sale}
 */
public record ShopRefund(JsonObject json) {

    /** Its id. */
    public String id() {
        return refund().text("id");
    }

    /** The sale that it undoes. */
    public ShopSale sale() {
        return new ShopSale(json.object("sale"));
    }

    /** When the wallet accepted it. */
    public Instant createdAt() {
        return refund().instant("atMillis");
    }

    /** Whether it has been carried out. */
    public boolean isFinal() {
        return refund().text("state").equals("final");
    }

    /** Whether it has ended unfinished. If it took several transactions, its sale shows what has returned. */
    public boolean hasFailed() {
        return refund().text("state").equals("failed");
    }

    /** What the shop returns. The customer gets it, less {@link #expired} and {@link #settled}. */
    public Quantity refunded() {
        return sale().quantity(refund(), "refunded");
    }

    /** The earned points that the customer loses. */
    public Quantity takenBack() {
        return sale().quantity(refund(), "takenBack");
    }

    /** The earned points that cannot be taken back: they are spent or expired, or the asset is not controllable. */
    public Quantity kept() {
        return sale().quantity(refund(), "kept");
    }

    /** The part of {@link #kept} that the card's next points pay back. */
    public Quantity owed() {
        return sale().quantity(refund(), "owed");
    }

    /** What the card has lost at the same time for the debts of other sales. */
    public Quantity settled() {
        return sale().quantity(refund(), "settled");
    }

    /** The part of {@link #refunded} that the card does not get, because its expiry date has passed. */
    public Quantity expired() {
        return sale().quantity(refund(), "expired");
    }

    /** Whether it had been asked for before, so that nothing new was returned. */
    public boolean isRepeated() {
        return json.flag("repeated");
    }

    private JsonObject refund() {
        return json.object("refund");
    }
}
