package dev.rensa.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.rensa.client.event.EventSelection;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.WebhookEndpoint;
import java.net.URI;
import java.util.List;

/** The URLs to which the wallet service sends events. Every call needs the role admin. */
public final class WebhookEndpoints {

    private final WalletCalls calls;

    WebhookEndpoints(WalletCalls calls) {
        this.calls = calls;
    }

    /** Registers a URL whose host the service permits. Keep the answer's secret for a {@code WebhookVerifier}. */
    public WebhookEndpoint create(String label, URI url, EventSelection events) {
        JsonObject body = JsonObject.EMPTY
                .with("label", label)
                .with("url", url.toString())
                .with("types", events.types())
                .with("walletId", events.walletId().orElse(null));
        return new WebhookEndpoint(
                calls.http.json(HttpCall.of("POST", "webhooks").body(body)));
    }

    /** All webhooks without their secrets. */
    public List<WebhookEndpoint> list() {
        return calls.http.json(HttpCall.get("webhooks")).list("webhooks", WebhookEndpoint::new);
    }

    /** Sends a test request, and returns whether the URL confirmed it. */
    public boolean test(String id) {
        return calls.http.json(HttpCall.of("POST", "webhooks", id, "test")).flag("delivered");
    }

    /** Repeats the deliveries that the service has given up, and returns their number. */
    public long retry(String id) {
        return calls.http.json(HttpCall.of("POST", "webhooks", id, "retry")).number("deliveries");
    }

    /** Changes the URL of a webhook. The service tries its waiting deliveries there at once. */
    @CanIgnoreReturnValue
    public WebhookEndpoint changeUrl(String id, URI url) {
        HttpCall call = HttpCall.of("PATCH", "webhooks", id).body(JsonObject.EMPTY.with("url", url.toString()));
        return new WebhookEndpoint(calls.http.json(call.repeatable()));
    }

    /** Replaces the secret of a webhook, also for its waiting deliveries. Only this answer has the new secret. */
    public WebhookEndpoint replaceSecret(String id) {
        return new WebhookEndpoint(calls.http.json(HttpCall.of("POST", "webhooks", id, "secret")));
    }

    /** Deletes a webhook. */
    public void delete(String id) {
        calls.http.json(HttpCall.of("DELETE", "webhooks", id));
    }
}
