package dev.rensa.service.description;

import dev.rensa.service.http.MethodGuard;
import io.quarkus.swaggerui.runtime.SwaggerUiRuntimeConfig;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/**
 * Serves the page of {@code /q/swagger-ui}. Quarkus serves Swagger UI's script and styles. Quarkus' own page has inline
 * scripts, which the Content-Security-Policy forbids, and absolute paths, which fail behind a proxy's path.
 */
@Singleton
class SwaggerPage {

    private static final String PATH = "/q/swagger-ui";

    /** After the guards against other sites, and before Quarkus' routes. */
    private static final int ORDER = MethodGuard.ORDER + 2;

    /** Swagger UI renders Markdown as HTML, so this page cannot require trusted types. */
    private static final String POLICY =
            "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";

    // Static fields become part of a native program.
    private static final byte[] PAGE = Resources.read(SwaggerPage.class.getClassLoader(), "swagger-ui/index.html");
    private static final byte[] SCRIPT = Resources.read(SwaggerPage.class.getClassLoader(), "swagger-ui/start.js");

    // Quarkus still accepts the former name of the setting.
    @SuppressWarnings("removal")
    void register(@Observes Router router, SwaggerUiRuntimeConfig settings) {
        if (settings.enable().orElse(settings.enabled())) {
            router.get(PATH + "*").order(ORDER).handler(SwaggerPage::serve);
        }
    }

    private static void serve(RoutingContext call) {
        switch (call.normalizedPath()) {
            case PATH -> call.redirect("swagger-ui/");
            case PATH + "/", PATH + "/index.html" -> send(call, "text/html", PAGE);
            case PATH + "/start.js" -> send(call, "text/javascript", SCRIPT);
            default -> call.next();
        }
    }

    private static void send(RoutingContext call, String type, byte[] content) {
        call.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, type + ";charset=UTF-8")
                .putHeader("Content-Security-Policy", POLICY)
                .end(Buffer.buffer(content));
    }
}
