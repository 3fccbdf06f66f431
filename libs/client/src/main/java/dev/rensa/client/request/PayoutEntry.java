package dev.rensa.client.request;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One line of a payout. */
@CheckReturnValue
public final class PayoutEntry {

    private final JsonObject json;
    private final @Nullable String asset;

    private PayoutEntry(JsonObject json, @Nullable String asset) {
        this.json = json;
        this.asset = asset;
    }

    /** Coins for an address. */
    public static PayoutEntry of(Coins coins, String recipient) {
        return new PayoutEntry(JsonObject.EMPTY.with("recipient", recipient).with("amount", coins.mon()), null);
    }

    /** An amount of an asset for an address. */
    public static PayoutEntry of(Quantity quantity, String recipient) {
        JsonObject line = JsonObject.EMPTY.with("recipient", recipient);
        return new PayoutEntry(line.with("quantity", quantity.value().toPlainString()), quantity.asset());
    }

    /** A memo that everybody in the network can read. */
    public PayoutEntry memo(String memo) {
        return new PayoutEntry(json.with("memo", memo), asset);
    }

    /** For coins: your own name for this line, which stays in the wallet service. */
    public PayoutEntry reference(String reference) {
        return new PayoutEntry(json.with("reference", reference), asset);
    }

    /** For an issue: an expiry date instead of the payout's. */
    public PayoutEntry lastDay(LocalDate lastDay) {
        return new PayoutEntry(json.with("lastDay", lastDay.toString()), asset);
    }

    /** For an issue: this amount never expires, whatever the payout's expiry date is. */
    public PayoutEntry forever() {
        return new PayoutEntry(json.with("lastDay", "never"), asset);
    }

    /** For coins: a fee instead of the wallet's choice. */
    public PayoutEntry fee(Coins fee) {
        return new PayoutEntry(json.with("fee", fee.mon()), asset);
    }

    /** Its asset; empty for coins. */
    public Optional<String> asset() {
        return Optional.ofNullable(asset);
    }

    /** Its part of the request. */
    public JsonObject json() {
        return json;
    }
}
