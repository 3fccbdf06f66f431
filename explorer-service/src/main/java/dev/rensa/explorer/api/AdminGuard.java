package dev.rensa.explorer.api;

import dev.rensa.protocol.api.Administrative;
import dev.rensa.protocol.api.NodeApi;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.origin.AdminKey;
import dev.rensa.service.origin.RequestOrigin;
import io.vertx.core.http.HttpServerRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ResourceInfo;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/**
 * Authorises administrative calls by the admin key. If no key is set, it accepts only local calls without a proxy. It
 * always rejects cross-origin requests, and loopback requests with an unknown host name (DNS rebinding).
 */
@ApplicationScoped
class AdminGuard {

    private final AdminSettings settings;

    AdminGuard(AdminSettings settings) {
        this.settings = settings;
    }

    /** Runs before the body is read, so that a caller without permission learns nothing about it. */
    @ServerRequestFilter
    void check(ResourceInfo resource, HttpServerRequest request) {
        if (resource.getResourceMethod().isAnnotationPresent(Administrative.class)) {
            check(RequestOrigin.of(request), request.getHeader(NodeApi.ADMIN_KEY_HEADER));
        }
    }

    void check(RequestOrigin origin, @Nullable String key) {
        if (origin.lostPortAtProxy()) {
            throw new ProblemException(
                    ExplorerProblem.FOREIGN_ORIGIN,
                    "A proxy dropped the port from the Host header, so the request appears to come from "
                            + "another origin. Forward the whole header (nginx: proxy_set_header Host $http_host).");
        }
        if (origin.isOfForeignPage()) {
            throw new ProblemException(
                    ExplorerProblem.FOREIGN_ORIGIN,
                    "This call comes from a web page of another origin: open the explorer's own page. A proxy"
                            + " in front of the explorer must forward the Host header.");
        }
        if (origin.isUnderForeignName(settings.allowedHosts())) {
            throw new ProblemException(
                    ExplorerProblem.FOREIGN_ORIGIN,
                    "The Host header of this local request names an unknown host: use localhost, or add the "
                            + "name to rensa.explorer.allowed-hosts.");
        }
        if (settings.key().isPresent()) {
            requireKey(settings.key().get(), key);
        } else if (!origin.isOfThisMachine()) {
            throw new ProblemException(
                    ExplorerProblem.ADMIN_KEY_REQUIRED,
                    "This call needs an admin key, and this explorer has none (rensa.explorer.admin-key). "
                            + "Without a key, it accepts this call only from its own machine, and not through a proxy.");
        }
    }

    private static void requireKey(String expected, @Nullable String given) {
        if (!new AdminKey(expected).matches(given)) {
            throw new ProblemException(
                    ExplorerProblem.ADMIN_KEY_REQUIRED,
                    "This call needs the explorer's admin key in the header " + NodeApi.ADMIN_KEY_HEADER + ".");
        }
    }
}
