package dev.rensa.node.api;

import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;
import org.jspecify.annotations.Nullable;

/** Rejects a body before parsing if its declared length is too large for a single transaction. */
@ApplicationScoped
class BodySizeGuard {

    private final SubmissionResource submissions;

    BodySizeGuard(SubmissionResource submissions) {
        this.submissions = submissions;
    }

    @ServerRequestFilter
    @Nullable
    Response check(ContainerRequestContext context, SimpleResourceInfo resource) {
        if (!resource.getMethodName().equals("submit")) {
            return null;
        }
        try {
            submissions.requireSmall(context.getLength());
            return null;
        } catch (ProblemException e) {
            return HttpProblems.response(e.rejection());
        }
    }
}
