package dev.rensa.service.listen;

import io.quarkus.vertx.http.ManagementInterface;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;

/** Tells {@code ./rensa status} on the management port where other machines reach this service. */
@Singleton
public final class ListeningReport {

    private volatile @Nullable ListeningPort shown;

    /** A service has at most one such port. Without one, the answer is 404. */
    public void show(ListeningPort port) {
        shown = port;
    }

    void addRoute(@Observes ManagementInterface management) {
        management.router().get("/q/listening").blockingHandler(this::answer);
    }

    private void answer(RoutingContext call) {
        ListeningPort port = shown;
        if (port == null) {
            call.response().setStatusCode(404).end();
        } else {
            call.json(JsonObject.of("port", port.port(), "addresses", new JsonArray(port.addresses())));
        }
    }
}
