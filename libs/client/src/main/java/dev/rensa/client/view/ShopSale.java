package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A sale at a till.
 *
 * @param json the wallet's whole answer
 */
public record ShopSale(JsonObject json) {

    /** The shop's own number. */
    public String order() {
        return json.text("order");
    }

    /** When the wallet accepted it. */
    public Instant createdAt() {
        return json.instant("atMillis");
    }

    /** Whether it was paid. A refund does not change this. */
    public boolean isFinal() {
        return json.text("state").equals("final");
    }

    /** Whether it has ended, and took nothing. */
    public boolean hasFailed() {
        return json.text("state").equals("failed");
    }

    /** What the customer pays. */
    public Quantity spent() {
        return quantity(json, "spent");
    }

    /** What the customer is to get. */
    public Quantity earned() {
        return quantity(json, "earned");
    }

    /** Whether the customer has got all that the sale earns, which may be nothing. */
    public boolean isEarned() {
        return isFinal() && json.findText("earnState").orElse("final").equals("final");
    }

    /** Whether the earned points are still on their way. */
    public boolean isEarning() {
        return json.findText("earnState").equals(Optional.of("pending"));
    }

    /** What final refunds have returned. */
    public Quantity refunded() {
        return quantity(json, "refunded");
    }

    /** The earned points that a refund could not take back, and that the card still owes. */
    public Quantity owed() {
        return quantity(json, "owed");
    }

    /** Whether nothing is left to undo. */
    public boolean isUndone() {
        return json.flag("undone");
    }

    /** Its refunds, oldest first. */
    public List<ShopRefund> refunds() {
        return json.list(
                "refunds",
                refund -> new ShopRefund(JsonObject.EMPTY.with("refund", refund).with("sale", json)));
    }

    /** Whether the order number had been sent before, so that nothing new was charged. See {@link Payment#isRepeated}. */
    public boolean isRepeated() {
        return json.flag("repeated");
    }

    /** Whether the request repeated the order number of an earlier day. Today's purchase is then not paid. */
    public boolean isOfEarlierDay() {
        return json.flag("earlierDay");
    }

    /** Whether it was undone while it waited. The card keeps its points, or the wallet returns them by itself. */
    public boolean isCancelled() {
        return json.flag("cancelled");
    }

    Quantity quantity(JsonObject parent, String field) {
        return Quantity.of(parent.object(field).text("quantity"), json.text("symbol"));
    }
}
