package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;

/**
 * The figures of an asset up to some time: issued = redeemed + expired + outstanding.
 *
 * @param issued everything that the issuer has created, less what it has revoked
 * @param redeemed what holders have spent at shops, less what was refunded
 * @param expired what was not spent by its expiry date
 * @param outstanding what holders can still spend
 */
public record Totals(Quantity issued, Quantity redeemed, Quantity expired, Quantity outstanding) {

    /** Reads totals in units, with the symbol and decimals of a definition. */
    public static Totals of(JsonObject totals, JsonObject definition) {
        return new Totals(
                quantity(totals, "issued", definition),
                quantity(totals, "redeemed", definition),
                quantity(totals, "expired", definition),
                quantity(totals, "outstanding", definition));
    }

    static Quantity quantity(JsonObject json, String field, JsonObject definition) {
        return Quantity.ofUnits(json.number(field), definition.integer("decimals"), definition.text("symbol"));
    }
}
