package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.api.Problem;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.http.ProblemMappers;
import dev.rensa.wallet.key.VaultLockedException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.RefusalStore;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.quarkus.vertx.http.runtime.filters.Filters;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Gives the refusal of a repeatable request its {@link Problem#outcome}. No other code sets that field, so every other
 * problem leaves the outcome open. A refusal says "unpaid" after these steps:
 *
 * <ol>
 *   <li>The refusal is noted, which ends every earlier {@link Attempt} that has not committed.
 *   <li>No transaction that the database has lost is still unread, or waits at a node.
 *   <li>Neither the ledger nor the database has the request.
 * </ol>
 */
@Singleton
public final class Outcomes {

    private static final int BEFORE_ALL_GUARDS = 3000;
    private static final String ARRIVAL = Outcomes.class.getName();

    private static final Set<String> OF_USED_KEYS = Set.of(
            WalletProblem.IDEMPOTENCY_KEY_REUSED.code(),
            WalletProblem.ORDER_TAKEN.code(),
            WalletProblem.ORDER_UNDONE.code(),
            WalletProblem.ORDER_PAID.code(),
            WalletProblem.ORDER_OF_EARLIER_DAY.code());

    /** The wallet does not look in the ledger for an account or a customer that a loss of data has taken. */
    private static final Set<String> OF_MISSING_PAYERS = Set.of(
            WalletProblem.UNKNOWN_ACCOUNT.code(),
            WalletProblem.WATCH_ONLY.code(),
            WalletProblem.UNKNOWN_CARD.code(),
            WalletProblem.TOO_MANY_GUESSES.code(),
            WalletProblem.ORDER_CANCELLED.code(),
            WalletProblem.UNKNOWN_ORDER.code());

    private static final Logger LOG = Logger.getLogger(Outcomes.class);

    private final RefusalStore refusals;
    private final RecoveryPhase phase;
    private final ProblemMappers problems;
    private final CurrentVertxRequest request;

    Outcomes(RefusalStore refusals, RecoveryPhase phase, ProblemMappers problems, CurrentVertxRequest request) {
        this.refusals = refusals;
        this.phase = phase;
        this.problems = problems;
        this.request = request;
    }

    /** A request can stall before its resource method begins. */
    static void noteArrivals(@Observes Filters filters) {
        filters.register(
                context -> {
                    if (context.request().method().equals(HttpMethod.POST)) {
                        context.put(ARRIVAL, System.nanoTime());
                    }
                    context.next();
                },
                BEFORE_ALL_GUARDS);
    }

    /**
     * Runs one attempt of a request.
     *
     * @param name what identifies the request, such as its kind, its wallet and its idempotency key
     * @param isUnknown whether neither the ledger nor the database has the request
     */
    public <T> T attempt(List<String> name, Supplier<T> work, BooleanSupplier isUnknown) {
        RoutingContext context = request.getCurrent();
        Attempt attempt = Attempt.of(name, context.<Long>get(ARRIVAL), context.response()::closed);
        try {
            return attempt.run(work);
        } catch (ProblemException | TransferRefusedException | VaultLockedException e) {
            ProblemException refusal = problems.problem(e);
            if (OF_USED_KEYS.contains(refusal.problem().code())) {
                throw refusal.withOutcome(Problem.KEY_USED);
            }
            throw endsRequest(refusal.problem()) && !mayBeLost(refusal.problem()) && isUnpaid(attempt, isUnknown)
                    ? refusal.withOutcome(Problem.UNPAID)
                    : refusal;
        }
    }

    /** A caller without the permission learns nothing. Clients repeat after a 503, except in a standstill. */
    private static boolean endsRequest(Problem problem) {
        return problem.status() < 500
                ? problem.status() != 403
                : problem.code().equals(WalletProblem.STANDSTILL.code());
    }

    private boolean mayBeLost(Problem problem) {
        return OF_MISSING_PAYERS.contains(problem.code())
                && phase.review().last().isPresent();
    }

    private boolean isUnpaid(Attempt attempt, BooleanSupplier isUnknown) {
        try {
            return refusals.note(attempt.request()) && phase.knowsAllTransactions() && isUnknown.getAsBoolean();
        } catch (RuntimeException e) {
            LOG.debugf(e, "the outcome of a refused request stays open");
            return false;
        }
    }
}
