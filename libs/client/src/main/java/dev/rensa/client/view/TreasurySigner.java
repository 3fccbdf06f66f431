package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.util.Optional;

/**
 * A key of a joint account, and in a proposal what it has done.
 *
 * @param json all its fields
 */
public record TreasurySigner(JsonObject json) {

    /** A compressed point of secp256k1, in 66 hexadecimal digits. */
    public String key() {
        return json.text("key");
    }

    /** This member's name for the key, if it has given one. */
    public Optional<String> name() {
        return json.findText("name");
    }

    /** Whether it is the key of this wallet. */
    public boolean isOwn() {
        return json.flag("own");
    }

    /** Whether it has signed the proposal. */
    public boolean hasSigned() {
        return json.flag("signed");
    }

    /** Whether it has signed the cancellation of the proposal's nonce. */
    public boolean hasDeclined() {
        return json.flag("declined");
    }
}
