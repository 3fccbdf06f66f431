package dev.rensa.wallet.api.load;

import dev.rensa.protocol.api.Problem;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.Set;
import org.jboss.resteasy.reactive.server.ServerResponseFilter;

/** Adds {@code Retry-After} to the answers of a wallet that is overloaded or waits. */
@Singleton
class RetryAdvice {

    /** The till's page repeats its requests at the same pace. */
    private static final int SECONDS = 1;

    /** Under overload, calls to a healthy node fail too. */
    private static final Set<String> OVERLOAD = Set.of(
            WalletProblem.BUSY.code(),
            WalletProblem.NO_ANSWER_IN_TIME.code(),
            WalletProblem.NO_NODE.code(),
            WalletProblem.RESTORE_UNCONFIRMED.code(),
            WalletProblem.TOO_MANY_OPEN_TRANSFERS.code());

    @ServerResponseFilter
    public void advise(ContainerResponseContext response) {
        if (response.getEntity() instanceof Problem problem && OVERLOAD.contains(problem.code())) {
            response.getHeaders().putSingle(HttpHeaders.RETRY_AFTER, Integer.toString(SECONDS));
        }
    }
}
