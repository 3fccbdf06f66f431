package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;
import java.util.Optional;

/**
 * What a till learns of a presented card, for one asset.
 *
 * @param json all its fields
 */
public record CardHolding(JsonObject json) {

    /** The balance. */
    public Quantity quantity() {
        return Quantity.of(json.text("quantity"), json.text("symbol"));
    }

    /** Whether the issuer has frozen the account. */
    public boolean isFrozen() {
        return json.flag("frozen");
    }

    /** The lot that expires first; empty if nothing expires. */
    public Optional<Held.Lot> expiresNext() {
        return json.findObject("expiresNext")
                .map(lot -> new Held.Lot(
                        Quantity.of(lot.text("quantity"), json.text("symbol")),
                        Optional.of(LocalDate.parse(lot.text("lastDay")))));
    }
}
