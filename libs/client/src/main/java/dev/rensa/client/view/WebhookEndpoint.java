package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * A URL to which the wallet sends events. {@code toString} hides its secret.
 *
 * @param json all its fields
 */
public record WebhookEndpoint(JsonObject json) {

    /** Its id. */
    public String id() {
        return json.text("id");
    }

    /** Its name for people. */
    public String label() {
        return json.text("label");
    }

    /** Where the events go. */
    public URI url() {
        return URI.create(json.text("url"));
    }

    /** The types of its events. */
    public List<String> types() {
        return json.texts("types");
    }

    /** The secret with which requests are signed. Only the answers to its creation and replacement have it. */
    public Optional<String> secret() {
        return json.findText("secret");
    }

    /** The number of deliveries that are not confirmed yet. */
    public long waiting() {
        return json.number("waiting");
    }
}
