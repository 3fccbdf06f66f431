package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;
import java.util.Optional;

/**
 * One operation of a payment. Only the fields of its kind are present.
 *
 * @param json all its fields
 */
public record OperationDetails(JsonObject json) {

    /** Its kind, such as {@code issue}, {@code transfer} or {@code redeem}. */
    public String kind() {
        return json.text("kind");
    }

    /** The id of its asset. */
    public String assetId() {
        return json.text("asset");
    }

    /** The symbol of its asset, or the id where the symbol is not known. */
    public String symbol() {
        return json.findText("symbol").orElseGet(this::assetId);
    }

    /** The amount that it issues, moves or redeems. */
    public Optional<Quantity> quantity() {
        return json.findText("quantity").map(quantity -> Quantity.of(quantity, symbol()));
    }

    /** What it adds to the wallet's account: negative if it takes, and zero for the shop of a redemption. */
    public Optional<Quantity> change() {
        return json.find("change")
                .map(units -> Quantity.ofUnits(json.number("change"), json.integer("decimals"), symbol()));
    }

    /** Who receives the amount, the shop of a redemption, the new issuer, or the guardian. */
    public Optional<String> recipient() {
        return json.findText("recipient");
    }

    /** Whose amount is reclaimed or revoked, or who is admitted, frozen or unfrozen. */
    public Optional<String> holder() {
        return json.findText("holder");
    }

    /** The shop whose redemption a refund undoes. */
    public Optional<String> shop() {
        return json.findText("shop");
    }

    /** The id of the transaction that a refund or a revocation undoes. */
    public Optional<String> sale() {
        return json.findText("sale");
    }

    /** The last day on which the amount can be spent; empty if it never expires, or comes from several lots. */
    public Optional<LocalDate> lastDay() {
        return json.findText("lastDay").map(LocalDate::parse);
    }

    /**
     * The terms, for the kinds {@code hold}, {@code take} and {@code release}. These have no quantity and no recipient,
     * and their asset is what is held: for coins, 64 zeros with the symbol {@code MON}.
     */
    public Optional<HoldDetails> hold() {
        return json.findObject("hold").map(HoldDetails::new);
    }

    /** What the payee gets by a {@code take}. The rest of the hold returns to the payer. */
    public Optional<HoldAmount> taken() {
        return json.findObject("taken").map(HoldAmount::new);
    }

    /** Its memo, which may be empty. */
    public String memo() {
        return json.findText("memo").orElse("");
    }
}
