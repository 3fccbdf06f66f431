package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.api.common.Presenter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.container.ContainerResponseContext;
import org.jboss.resteasy.reactive.server.ServerResponseFilter;
import org.jspecify.annotations.Nullable;

/** Gives a refusal about coins the figures that one about an asset has. The code that refuses does not know the symbol. */
@ApplicationScoped
class CoinFigures {
    private final Presenter presenter;

    CoinFigures(Presenter presenter) {
        this.presenter = presenter;
    }

    @ServerResponseFilter
    public void add(ContainerResponseContext response) {
        if (response.getEntity() instanceof Problem problem && problem.neededMon() != null) {
            response.setEntity(problem.withFigures(new Problem.Figures(
                    presenter.coinName(),
                    Amount.ofMon(problem.neededMon()).toCoins(),
                    coins(problem.availableMon()),
                    coins(problem.limitMon()))));
        }
    }

    private static @Nullable String coins(@Nullable Long mon) {
        return mon == null ? null : Amount.ofMon(mon).toCoins();
    }
}
