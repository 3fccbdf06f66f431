package dev.rensa.wallet.api.view;

import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Shows payouts with the present states of their lines. */
@Singleton
public final class PayoutPresenter {

    private final PayoutStore store;
    private final Presenter presenter;

    PayoutPresenter(PayoutStore store, Presenter presenter) {
        this.store = store;
        this.presenter = presenter;
    }

    public Views.PayoutView view(Payout payout) {
        Map<String, Integer> states = store.states(payout.id()).entrySet().stream()
                .collect(Collectors.toMap(state -> state.getKey().code(), Map.Entry::getValue));
        return new Views.PayoutView(
                payout.id().value(),
                payout.wallet().value(),
                payout.network().toHex(),
                payout.idempotencyKey(),
                payout.createdAtMillis(),
                payout.lines(),
                payout.total(),
                states,
                payout.formerChain());
    }

    /** A payout with some of its lines. */
    public Views.PayoutPage page(Payout payout, int from, int limit) {
        List<Transfer> lines = store.lines(payout.id(), from, limit);
        int next = from + lines.size();
        return new Views.PayoutPage(
                view(payout),
                from,
                lines.stream().map(line -> presenter.transfer(line, null)).toList(),
                next < payout.lines() ? next : null);
    }

    /** The same payout as it is now. */
    public Optional<Views.PayoutView> again(Views.PayoutView shown) {
        return store.find(new TransferId(shown.id())).map(this::view);
    }

    /** The same lines as they are now. */
    public Optional<Views.PayoutPage> again(Views.PayoutPage shown) {
        return store.find(new TransferId(shown.payout().id()))
                .map(payout ->
                        page(payout, shown.from(), Math.max(1, shown.transfers().size())));
    }
}
