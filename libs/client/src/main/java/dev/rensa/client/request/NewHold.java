package dev.rensa.client.request;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;

/**
 * What to reserve for one payee. It needs {@link #lasting} or {@link #until}. With a price it is the offer of an
 * exchange. It is immutable.
 *
 * <pre>{@code NewHold.of(Coins.of(3), hotel).lasting(Duration.ofDays(2))}</pre>
 */
@CheckReturnValue
public final class NewHold {

    private static final String NEVER = "never";

    private final JsonObject json;

    private NewHold(JsonObject json) {
        this.json = json;
    }

    /** Reserves coins for an address. */
    public static NewHold of(Coins coins, String payee) {
        return new NewHold(amount(coins).with("recipient", Objects.requireNonNull(payee, "payee")));
    }

    /** Reserves a transferable asset, from the first lot that covers the amount and outlasts the deadline. */
    public static NewHold of(Quantity quantity, String payee) {
        return new NewHold(amount(quantity).with("recipient", Objects.requireNonNull(payee, "payee")));
    }

    /** How long the payee can take it: whole seconds up to 30 days, from the acceptance or the approval on. */
    public NewHold lasting(Duration time) {
        return new NewHold(json.with("deadlineMillis", null).with("seconds", time.toSeconds()));
    }

    /** The latest ledger time at which the payee can take it. A repeated order must have the same time. */
    public NewHold until(Instant deadline) {
        return new NewHold(json.with("seconds", null).with("deadlineMillis", deadline.toEpochMilli()));
    }

    /** Takes the asset from the lot with this expiry date. */
    public NewHold lot(LocalDate lastDay) {
        return new NewHold(json.with("lastDay", lastDay.toString()));
    }

    /** Takes the asset from the lot that never expires. */
    public NewHold lotForever() {
        return new NewHold(json.with("lastDay", NEVER));
    }

    /** The payee gets what is held only by paying these coins. */
    public NewHold price(Coins coins) {
        return new NewHold(json.with("price", amount(coins)));
    }

    /** The payee gets what is held only by paying this amount with exactly this expiry date. */
    public NewHold price(Quantity quantity, LocalDate lastDay) {
        return new NewHold(json.with("price", amount(quantity).with("lastDay", lastDay.toString())));
    }

    /** The same for an amount that never expires. */
    public NewHold priceForever(Quantity quantity) {
        return new NewHold(json.with("price", amount(quantity).with("lastDay", NEVER)));
    }

    /** The fields of the request. */
    public JsonObject json() {
        return json;
    }

    private static JsonObject amount(Coins coins) {
        return JsonObject.EMPTY.with("amount", coins.mon());
    }

    private static JsonObject amount(Quantity quantity) {
        return JsonObject.EMPTY
                .with("asset", quantity.asset())
                .with("quantity", quantity.value().toPlainString());
    }
}
