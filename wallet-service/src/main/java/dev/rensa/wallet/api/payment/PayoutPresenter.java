package dev.rensa.wallet.api.payment;

import dev.rensa.wallet.api.asset.AssetViews;
import dev.rensa.wallet.api.asset.OperationPresenter;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.PayoutAsset;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows payouts with the present states of their lines. */
@Singleton
public final class PayoutPresenter {

    private final PayoutStore store;
    private final TransferPresenter presenter;

    PayoutPresenter(PayoutStore store, TransferPresenter presenter) {
        this.store = store;
        this.presenter = presenter;
    }

    public PaymentViews.PayoutView view(Payout payout) {
        Map<String, Integer> states = store.states(payout.id()).entrySet().stream()
                .collect(Collectors.toMap(state -> state.getKey().code(), Map.Entry::getValue));
        PayoutAsset asset = payout.asset();
        return new PaymentViews.PayoutView(
                payout.id().value(),
                payout.wallet().value(),
                payout.network().toHex(),
                payout.idempotencyKey(),
                payout.createdAtMillis(),
                payout.lines(),
                payout.total(),
                states,
                payout.formerChain(),
                asset == null ? null : asset.definition().id().toHex(),
                asset == null ? null : asset.definition().symbol(),
                asset == null ? null : asset.kind().code(),
                asset == null ? null : asset.total(),
                asset == null ? null : asset.definition().toQuantity(asset.total()));
    }

    /** A payout with some of its lines. */
    public PaymentViews.PayoutPage page(Payout payout, int from, int limit) {
        List<PaymentViews.TransferView> lines = store.lines(payout.id(), from, limit).stream()
                .flatMap(transfer -> lines(transfer, from))
                .limit(limit)
                .toList();
        int next = from + lines.size();
        return new PaymentViews.PayoutPage(view(payout), from, lines, next < payout.lines() ? next : null);
    }

    /** The lines of an asset share their transfer. Each is shown as that transfer with one operation. */
    private Stream<PaymentViews.TransferView> lines(Transfer transfer, int from) {
        OperationPresenter.Shown all = presenter.operations(transfer);
        if (all == null) {
            return Stream.of(presenter.transfer(transfer, null));
        }
        List<AssetViews.WalletOperationView> leftOut = Objects.requireNonNullElse(all.leftOut(), List.of());
        return Stream.concat(all.operations().stream(), leftOut.stream())
                .filter(line -> number(line) >= from)
                .sorted(Comparator.comparingInt(PayoutPresenter::number))
                .map(line -> presenter.view(transfer, outcome(transfer, line, leftOut.contains(line)), null, null));
    }

    private TransferPresenter.Outcome outcome(
            Transfer transfer, AssetViews.WalletOperationView line, boolean isLeftOut) {
        Transfer.Reason reason = line.reasonCode() == null
                ? presenter.reason(transfer)
                : new Transfer.Reason(line.reasonCode(), line.reason());
        return new TransferPresenter.Outcome(
                isLeftOut && transfer.minedIn() != null ? TransferState.FAILED : transfer.state(),
                reason == null ? null : reason.code(),
                reason == null ? null : reason.detail(),
                line.memo(),
                new OperationPresenter.Shown(List.of(line), null));
    }

    private static int number(AssetViews.WalletOperationView line) {
        return Objects.requireNonNull(line.line(), "a line of a payout has a number");
    }

    /** The same payout as it is now. */
    public Optional<PaymentViews.PayoutView> again(PaymentViews.PayoutView shown) {
        return store.find(new TransferId(shown.id())).map(this::view);
    }

    /** The same lines as they are now. */
    public Optional<PaymentViews.PayoutPage> again(PaymentViews.PayoutPage shown) {
        return store.find(new TransferId(shown.payout().id()))
                .map(payout ->
                        page(payout, shown.from(), Math.max(1, shown.transfers().size())));
    }
}
