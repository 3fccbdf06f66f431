package dev.rensa.node.api;

import dev.rensa.protocol.api.NodeApi;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.origin.AdminKey;
import dev.rensa.service.origin.RequestOrigin;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;
import org.jspecify.annotations.Nullable;

/**
 * Requires the admin key for administrative calls. If no key is set, it allows only calls from this machine that do not
 * come through a proxy.
 */
@ApplicationScoped
class AdminGuard {

    private final ApiSettings settings;

    AdminGuard(ApiSettings settings) {
        this.settings = settings;
    }

    @ServerRequestFilter
    @Nullable
    Response check(ContainerRequestContext context, SimpleResourceInfo resource, HttpServerRequest request) {
        if (!Routes.isAdministrative(resource.getMethodName())) {
            return null;
        }
        if (settings.adminKey().isPresent()) {
            return checkKey(settings.adminKey().get(), context.getHeaderString(NodeApi.ADMIN_KEY_HEADER));
        }
        return RequestOrigin.of(request).isOfThisMachine()
                ? null
                : refuse("this call needs an admin key, and this node has none (rensa.admin-key): it accepts the"
                        + " call only from its own machine, and not through a proxy");
    }

    private static @Nullable Response checkKey(String expected, @Nullable String given) {
        if (new AdminKey(expected).matches(given)) {
            return null;
        }
        return refuse("this call needs the node's admin key in the header " + NodeApi.ADMIN_KEY_HEADER);
    }

    private static Response refuse(String detail) {
        return HttpProblems.response(new Rejection(RejectionReason.ADMIN_KEY_REQUIRED, detail));
    }
}
