package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * What one account holds of one asset.
 *
 * @param json all its fields
 */
public record Held(JsonObject json) {

    /**
     * An amount with one expiry date.
     *
     * @param lastDay the last day on which it can be spent; empty if it never expires
     */
    public record Lot(Quantity quantity, Optional<LocalDate> lastDay) {}

    /** The index of the account in its wallet. */
    public int account() {
        return json.integer("account");
    }

    /** The id of the asset. */
    public String assetId() {
        return json.text("asset");
    }

    /** The symbol of the asset. */
    public String symbol() {
        return json.text("symbol");
    }

    /** The sum of all lots that have not expired. */
    public Quantity quantity() {
        return Quantity.of(json.text("quantity"), symbol());
    }

    /** What the account can spend now: without what open payments reserve, and zero while it is frozen. */
    public Quantity available() {
        return Quantity.ofUnits(json.number("available"), json.integer("decimals"), symbol());
    }

    /** What the account has reserved in open holds. {@link #quantity()} does not include it. */
    public Quantity onHold() {
        return Quantity.of(json.findText("heldQuantity").orElse("0"), symbol());
    }

    /** Whether the issuer has frozen the account. */
    public boolean isFrozen() {
        return json.flag("frozen");
    }

    /** Whether the issuer has admitted the account. */
    public boolean isMember() {
        return json.flag("member");
    }

    /** The lots in the order in which they expire and are spent. */
    public List<Lot> lots() {
        return json.list(
                "lots",
                lot -> new Lot(
                        Quantity.of(lot.text("quantity"), symbol()),
                        lot.findText("lastDay").map(LocalDate::parse)));
    }
}
