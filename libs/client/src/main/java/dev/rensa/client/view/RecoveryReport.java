package dev.rensa.client.view;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.util.Optional;

/**
 * How far the points of an account with a lost key have moved.
 *
 * @param json the wallet's whole answer
 */
public record RecoveryReport(JsonObject json) {

    /** Its id. */
    public String id() {
        return json.text("id");
    }

    /** Whether the account is frozen and empty. */
    public boolean isFinal() {
        return json.text("state").equals("final");
    }

    /** Whether it has stopped before that. */
    public boolean hasFailed() {
        return json.text("state").equals("failed");
    }

    /** Why it has stopped, for people. */
    public Optional<String> reason() {
        return json.findText("reason");
    }

    /** What has moved so far. */
    public Quantity moved() {
        return Quantity.of(json.object("moved").text("quantity"), json.text("symbol"));
    }
}
