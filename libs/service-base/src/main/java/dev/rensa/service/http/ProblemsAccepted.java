package dev.rensa.service.http;

import dev.rensa.protocol.api.Problem;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

/**
 * Serves a client that accepts only problem documents. Generated clients ask for the first JSON type of an operation,
 * which is that of its errors if it answers with a table, a file or nothing.
 */
@Singleton
public class ProblemsAccepted {
    void register(@Observes Router router) {
        router.route().order(MethodGuard.ORDER - 1).handler(context -> {
            if (Problem.MEDIA_TYPE.equals(context.request().getHeader(HttpHeaders.ACCEPT))) {
                context.request().headers().set(HttpHeaders.ACCEPT, "*/*");
            }
            context.next();
        });
    }
}
