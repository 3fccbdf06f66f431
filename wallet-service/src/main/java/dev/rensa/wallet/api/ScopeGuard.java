package dev.rensa.wallet.api;

import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.Route;
import dev.rensa.service.http.Routes;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.TransferLookup;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.payment.Approvals;
import dev.rensa.wallet.policy.ApprovalStore;
import dev.rensa.wallet.problem.WalletProblem;
import io.vertx.ext.web.RoutingContext;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.ws.rs.core.UriInfo;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.resteasy.reactive.server.ServerRequestFilter;
import org.jboss.resteasy.reactive.server.SimpleResourceInfo;

/**
 * Keeps a key that is limited to some wallets away from all others. They are answered as if they did not exist. A route
 * that this class does not know is refused, so a new route cannot leak by omission.
 */
@Singleton
class ScopeGuard {

    /** Routes without data of any wallet, and routes that filter by {@link Caller#scope}. */
    static final Set<String> PERMITTED = Set.of(
            "GET /",
            "GET /accounts/{address}/qr.svg",
            "GET /approvals",
            "GET /assets",
            "GET /assets/{asset}",
            "GET /assets/{asset}/shops",
            "GET /assets/{asset}/statement",
            "GET /assets/{asset}/statement.csv",
            "GET /contacts",
            "GET /entries",
            "GET /entries.csv",
            "GET /events",
            "GET /fees",
            "GET /genesis",
            "GET /joint-accounts",
            "GET /names",
            "GET /proposals",
            "GET /received",
            "GET /received/search",
            "GET /received/{paymentId}/receipt",
            "GET /status",
            "GET /transfers",
            "GET /vault",
            "GET /wallets",
            "POST /transfers/batch",
            "POST /workbooks/payouts");

    private final Routes routes;
    private final Provider<TransferLookup> transfers;
    private final Provider<ApprovalStore> approvals;

    /** The framework creates filters before the database can be opened. */
    ScopeGuard(Routes routes, Provider<TransferLookup> transfers, Provider<ApprovalStore> approvals) {
        this.routes = routes;
        this.transfers = transfers;
        this.approvals = approvals;
    }

    @ServerRequestFilter
    public void check(SimpleResourceInfo resource, RoutingContext context, UriInfo uri) {
        WalletScope scope = Caller.scopeOf(context);
        if (!scope.isLimited()) {
            return;
        }
        Route route = routes.of(resource);
        Function<String, String> path = name -> uri.getPathParameters().getFirst(name);
        if (route.template().startsWith("/wallets/{id}")) {
            require(Optional.of(path.apply("id")), scope, WalletLookup::unknownWallet);
        } else if (route.template().startsWith("/transfers/{transferId}")) {
            var _ = transfers.get().transfer(path.apply("transferId"), scope::permits);
        } else if (route.template().startsWith("/approvals/{approvalId}")) {
            require(
                    approvals.get().find(path.apply("approvalId")).map(found -> found.wallet()),
                    scope,
                    Approvals::unknown);
        } else if (!PERMITTED.contains(route.method() + " " + route.template())) {
            throw new ProblemException(
                    WalletProblem.KEY_LIMITED, "this key is limited to some wallets, and the call concerns others too");
        }
    }

    private static void require(Optional<String> wallet, WalletScope scope, Supplier<ProblemException> unknown) {
        if (wallet.filter(scope::permits).isEmpty()) {
            throw unknown.get();
        }
    }
}
