package dev.rensa.client.view;

import dev.rensa.client.json.JsonObject;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;

/**
 * A card of a wallet. Only the answer to its creation has its secrets, which {@code toString} hides.
 *
 * @param json all its fields
 */
public record CustomerCard(JsonObject json) {

    /** Its id, which is no secret. */
    public String id() {
        return json.text("id");
    }

    /** What the customer shows at a till, such as {@code 7K3M-9QXD-2B4T-H8WZ}. */
    public Optional<String> code() {
        return json.findText("code");
    }

    /** The code as an image in SVG. */
    public Optional<String> qr() {
        return json.findText("qr");
    }

    /** The customer's page, below the address at which customers reach the wallet service. */
    public Optional<URI> link(URI service) {
        return json.findText("link").map(link -> URI.create(service.toString().replaceFirst("/*$", "/") + link));
    }

    /** The customer's page, if the wallet service knows the address at which customers reach it. */
    public Optional<URI> publicLink() {
        return json.findText("publicLink").map(URI::create);
    }

    /** When it was created. */
    public Instant createdAt() {
        return json.instant("createdAtMillis");
    }

    /** Whether it has been revoked. */
    public boolean isRevoked() {
        return json.has("revokedAtMillis");
    }
}
