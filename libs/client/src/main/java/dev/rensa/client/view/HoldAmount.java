package dev.rensa.client.view;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;
import java.util.Optional;

/**
 * What a hold reserves or costs: coins, or an amount of one asset with one expiry date.
 *
 * @param json all its fields
 */
public record HoldAmount(JsonObject json) {

    /** The coins; zero for an asset. */
    public Coins coins() {
        return json.has("asset") ? Coins.ZERO : Coins.ofMon(json.number("amount"));
    }

    /** The amount of the asset; empty for coins. */
    public Optional<Quantity> quantity() {
        return assetId().map(id -> Quantity.of(json.text("quantity"), json.text("symbol")));
    }

    /** The id of the asset; empty for coins. */
    public Optional<String> assetId() {
        return json.findText("asset");
    }

    /** The last day on which the asset can be spent; empty if it never expires, or before the wallet chooses a lot. */
    public Optional<LocalDate> lastDay() {
        return json.findText("lastDay").map(LocalDate::parse);
    }

    /** Such as {@code 1.5 coins} or {@code 500 POINT}. */
    @Override
    public String toString() {
        return quantity().map(Quantity::toString).orElseGet(() -> coins() + " coins");
    }
}
