package dev.rensa.wallet.api;

import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.Routes;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.recovery.RestoreReview;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Priorities;
import java.util.Set;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;

/** Admits only the administrators of the settings while a {@link RestoreReview} is open. */
@Singleton
class ReviewGuard {

    /** The pages contain no data, and the status tells everybody why the rest is closed. */
    private static final Set<String> OPEN = Set.of("/", "/till", "/card", "/status");

    private final Routes routes;
    private final Provider<RestoreReview> review;

    /** The framework creates filters before the database can be opened. */
    ReviewGuard(Routes routes, Provider<RestoreReview> review) {
        this.routes = routes;
        this.review = review;
    }

    @ServerRequestFilter(priority = Priorities.AUTHORIZATION)
    public void check(SimpleResourceInfo resource, RoutingContext context) {
        if (review.get().isOpen()
                && !OPEN.contains(routes.of(resource).template())
                && !Caller.isAdministratorOfSettings(context)) {
            throw new ProblemException(
                    WalletProblem.RESTORE_UNCONFIRMED,
                    RestoreReview.WAITING
                            + ". That needs the key of rensa.wallet.access.admin-key, or an administrator's"
                            + " token. An earlier attempt may have been paid: repeat this request later, unchanged");
        }
    }
}
