package dev.rensa.client.request;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * An asset to define. Only its validity can be changed later. By default it has no decimals and no cap, never expires,
 * has its days in UTC, is transferable, and is neither controllable nor for members only.
 */
@CheckReturnValue
public final class NewAsset {

    private final JsonObject definition;
    private final @Nullable DefaultValidity validity;
    private final @Nullable Quantity cap;

    private NewAsset(JsonObject definition, @Nullable DefaultValidity validity, @Nullable Quantity cap) {
        this.definition = definition;
        this.validity = validity;
        this.cap = cap;
    }

    /**
     * An asset.
     *
     * @param symbol a capital letter and up to 11 capitals and digits, unique in the network
     * @param name for people
     */
    public static NewAsset of(String symbol, String name) {
        JsonObject definition = JsonObject.EMPTY
                .with("symbol", symbol)
                .with("name", name)
                .with("decimals", 0)
                .with("utcOffsetMinutes", 0)
                .with("transferable", true)
                .with("membersOnly", false)
                .with("controllable", false);
        return new NewAsset(definition, null, null);
    }

    /** How many decimals its amounts may have, 0 to 8. */
    public NewAsset decimals(int decimals) {
        return with("decimals", decimals);
    }

    /** Its days begin at midnight in this offset, such as {@code ZoneOffset.ofHours(9)} for Japan. */
    public NewAsset offset(ZoneOffset offset) {
        return with("utcOffsetMinutes", offset.getTotalSeconds() / 60);
    }

    /** Limits the outstanding amount to a number such as {@code 1000000}. */
    public NewAsset cap(String quantity) {
        return new NewAsset(definition, validity, Quantity.of(quantity, definition.text("symbol")));
    }

    /** Keeps holders from passing it on. They can still redeem it. */
    public NewAsset notTransferable() {
        return with("transferable", false);
    }

    /** Lets only admitted accounts hold it. */
    public NewAsset membersOnly() {
        return with("membersOnly", true);
    }

    /** Lets the issuer freeze accounts and reclaim amounts, for example after a card is lost. */
    public NewAsset controllable() {
        return with("controllable", true);
    }

    /** How long issued amounts are valid by default. */
    public NewAsset validity(DefaultValidity newValidity) {
        return new NewAsset(definition, newValidity, cap);
    }

    JsonObject toOperation() {
        return JsonObject.EMPTY
                .with("kind", "define")
                .with("definition", cap == null ? definition : definition.with("cap", units(cap)))
                .with("validity", validity == null ? null : validity.json());
    }

    private long units(Quantity quantity) {
        try {
            return quantity.value()
                    .scaleByPowerOfTen(definition.integer("decimals"))
                    .longValueExact();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("the cap of " + quantity + " is too large or has too many decimals", e);
        }
    }

    private NewAsset with(String field, Object value) {
        return new NewAsset(definition.with(field, value), validity, cap);
    }
}
