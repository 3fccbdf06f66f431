package dev.rensa.node.api;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jspecify.annotations.Nullable;

/**
 * Rejects a method that a path does not support. The framework would look for another path that fits: {@code GET
 * /transactions/batch} would ask for the transaction with the id {@code batch}.
 */
@ApplicationScoped
class MethodGuard {

    @ServerRequestFilter(preMatching = true)
    @Nullable
    Response check(ContainerRequestContext context) {
        String path = context.getUriInfo().getPath();
        return Routes.lacks(path, context.getMethod()) ? HttpProblems.response(405, context.getMethod(), path) : null;
    }
}
