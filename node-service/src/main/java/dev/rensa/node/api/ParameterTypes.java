package dev.rensa.node.api;

import dev.rensa.service.http.Routes;
import dev.rensa.service.request.StrictParameters;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.ext.ParamConverter;
import java.lang.annotation.Annotation;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;

/**
 * Converts query parameters on trial, so that a refusal names the parameter and its bounds. The node declares its calls
 * in interfaces, whose annotations Quarkus does not pass to a converter.
 */
@Singleton
class ParameterTypes {

    private final Routes routes;
    private final StrictParameters converters;

    ParameterTypes(Routes routes, StrictParameters converters) {
        this.routes = routes;
        this.converters = converters;
    }

    /** Runs after empty and repeated parameters were refused. */
    @ServerRequestFilter(priority = Priorities.USER + 1)
    void check(SimpleResourceInfo resource, RoutingContext context) {
        routes.of(resource).query().forEach((name, parameter) -> {
            String value = context.queryParams().get(name);
            ParamConverter<?> converter = converters.getConverter(
                    parameter.type(), parameter.type(), parameter.annotations().toArray(Annotation[]::new));
            if (value != null && converter != null) {
                converter.fromString(value);
            }
        });
    }
}
