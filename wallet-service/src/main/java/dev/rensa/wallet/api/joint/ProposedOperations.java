package dev.rensa.wallet.api.joint;

import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.joint.Drafts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a draft for its signers. Transfers have a presenter of their own, which reads some values as placeholders of a
 * request. A stranger's bytes must never be read that way.
 */
record ProposedOperations(Presenter presenter, Map<AssetId, AssetDefinition> definitions) {

    /** A payment of coins is one operation {@code transfer}. */
    List<JointViews.ProposedOperationView> of(JointDraft draft) {
        if (draft.blank() instanceof CoinTransaction coins) {
            return List.of(new JointViews.ProposedOperationView(
                    OperationKind.TRANSFER.code(),
                    presenter.coinName(),
                    null,
                    amount(Leg.ofCoins(coins.amount().mon())),
                    null,
                    presenter.address(coins.recipient()),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    coins.memo()));
        }
        return Drafts.operations(draft).stream().map(this::of).toList();
    }

    private JointViews.ProposedOperationView of(AssetOperation operation) {
        OperationView plain = OperationView.of(operation, presenter.prefix());
        boolean isHold = operation instanceof HoldOperation;
        return new JointViews.ProposedOperationView(
                plain.kind(),
                isHold ? null : definition(operation.asset()).symbol(),
                isHold ? null : plain.asset(),
                moved(operation),
                plain.holder(),
                plain.recipient(),
                plain.shop(),
                plain.sale(),
                plain.definition(),
                operation instanceof AssetOperation.Clear ? plain.lastDay() : plain.day(),
                plain.totals(),
                operation instanceof HoldOperation hold ? hold(hold.terms()) : null,
                plain.memo());
    }

    /** The switch has no default, so a new kind of operation cannot be signed before it is shown. */
    private JointViews.@Nullable ProposedAmountView moved(AssetOperation operation) {
        return switch (operation) {
            case AssetOperation.Movement it -> ofAsset(it.asset(), it.lastDay(), it.amount());
            case HoldOperation.Take(HoldTerms terms, long taken) ->
                amount(new Leg(terms.held().asset(), terms.held().lastDay(), taken));
            case HoldOperation.Place _,
                    HoldOperation.Release _,
                    AssetOperation.Define _,
                    AssetOperation.SetStanding _,
                    AssetOperation.HandOver _,
                    AssetOperation.Appoint _,
                    AssetOperation.Clear _,
                    AssetOperation.Certify _ -> null;
        };
    }

    private JointViews.ProposedHoldView hold(HoldTerms terms) {
        return new JointViews.ProposedHoldView(
                terms.id().toHex(),
                presenter.address(terms.payer()),
                presenter.address(terms.payee()),
                amount(terms.held()),
                terms.hasPrice() ? amount(terms.price()) : null,
                terms.deadlineMillis());
    }

    JointViews.ProposedAmountView amount(Leg leg) {
        return leg.isCoins()
                ? new JointViews.ProposedAmountView(
                        presenter.coinName(), Amount.ofMon(leg.amount()).toCoins(), leg.amount(), null, null)
                : ofAsset(leg.asset(), leg.lastDay(), leg.amount());
    }

    private JointViews.ProposedAmountView ofAsset(AssetId id, Day lastDay, long units) {
        AssetDefinition asset = definition(id);
        return new JointViews.ProposedAmountView(
                asset.symbol(), asset.toQuantity(units), units, lastDay.toText(), id.toHex());
    }

    private AssetDefinition definition(AssetId id) {
        return Objects.requireNonNull(definitions.get(id), "a readable proposal has its definitions");
    }
}
