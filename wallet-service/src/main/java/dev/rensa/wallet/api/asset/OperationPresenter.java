package dev.rensa.wallet.api.asset;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.LotChange;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.Placeholders;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Shows operations from the side of one account. */
public final class OperationPresenter {

    /** The reason of a line that a transaction lacks, if the database has lost the real one. */
    private static final String LEFT_OUT = "left-out";

    private final String prefix;
    private final String coinSymbol;
    private final PublicKey sender;
    private final PublicKey account;

    /**
     * The operations of a transfer.
     *
     * @param leftOut the lines of a payout that it does not pay; null for none
     */
    public record Shown(
            List<AssetViews.WalletOperationView> operations,
            @Nullable List<AssetViews.WalletOperationView> leftOut) {}

    /** Where an operation stands in a payout, and why it is not paid. */
    record Remark(
            @Nullable Integer line,
            @Nullable String code,
            @Nullable String detail) {}

    public OperationPresenter(String prefix, String coinSymbol, PublicKey sender, PublicKey account) {
        this.prefix = prefix;
        this.coinSymbol = coinSymbol;
        this.sender = sender;
        this.account = account;
    }

    /**
     * Shows the requested operations.
     *
     * @param paying the operations of its transaction; none if that only uses up the nonce
     */
    public Shown show(OperationList list, List<AssetOperation> paying, List<Obstacle> obstacles) {
        List<AssetViews.WalletOperationView> operations = new ArrayList<>();
        List<AssetViews.WalletOperationView> leftOut = new ArrayList<>();
        List<List<AssetOperation>> parts = list.partsIn(paying);
        List<AssetOperation> atMost = list.atMost();
        for (int index = 0; index < parts.size(); index++) {
            AssetOperation requested = (parts.get(index).isEmpty() ? atMost : list.requested()).get(index);
            boolean isLeftOut = parts.get(index).isEmpty() && !paying.isEmpty();
            Remark remark = remark(list, index, parts.get(index).isEmpty() ? obstacles : List.of(), isLeftOut);
            (isLeftOut ? leftOut : operations).add(view(requested, parts.get(index), list::definition, remark));
        }
        return new Shown(operations, leftOut.isEmpty() ? null : leftOut);
    }

    /** Shows operations that have no transaction yet. */
    public List<AssetViews.WalletOperationView> show(OperationList list) {
        return show(list, List.of(), List.of()).operations();
    }

    private static Remark remark(OperationList list, int index, List<Obstacle> obstacles, boolean isLeftOut) {
        Integer line = list.firstLine() == null ? null : list.firstLine() + index;
        return obstacles.stream()
                .filter(obstacle -> obstacle.index() == index)
                .findFirst()
                .map(obstacle -> new Remark(line, obstacle.reason().code(), obstacle.detail()))
                .orElse(
                        isLeftOut
                                ? new Remark(line, LEFT_OUT, "the transaction was signed without this line")
                                : new Remark(line, null, null));
    }

    /** Shows the operations of another sender, one for each lot. */
    public List<AssetViews.WalletOperationView> show(
            List<AssetOperation> operations, Function<AssetId, AssetDefinition> definitions) {
        return operations.stream()
                .map(each -> view(each, List.of(each), definitions, new Remark(null, null, null)))
                .toList();
    }

    private AssetViews.WalletOperationView view(
            AssetOperation requested,
            List<AssetOperation> parts,
            Function<AssetId, AssetDefinition> definitions,
            Remark remark) {
        AssetOperation first = parts.isEmpty() ? requested : parts.getFirst();
        if (first instanceof HoldOperation hold) {
            return new HoldPresenter(prefix, coinSymbol, definitions)
                    .operation(hold, !parts.isEmpty(), account, remark);
        }
        AssetDefinition definition = definitions.apply(requested.asset());
        OperationView plain = OperationView.of(first, prefix);
        OperationLabel label = OperationLabel.of(first);
        List<AssetViews.WalletLotView> lots = parts.stream()
                .filter(Movement.class::isInstance)
                .map(Movement.class::cast)
                .map(part -> lot(part.lastDay(), part.amount(), definition))
                .toList();
        Long amount = amount(requested, lots);
        long change = parts.stream()
                .flatMap(part -> LotChange.of(part, sender).stream())
                .filter(each -> each.holder().equals(account))
                .mapToLong(LotChange::change)
                .sum();
        return new AssetViews.WalletOperationView(
                plain.kind(),
                plain.asset(),
                definition.symbol(),
                definition.decimals(),
                plain.holder(),
                plain.recipient(),
                amount,
                amount == null ? null : definition.toQuantity(amount),
                lots.isEmpty() ? null : change,
                requested instanceof Issue || requested instanceof Revoke || !account.equals(sender)
                        ? plain.lastDay()
                        : null,
                lots.isEmpty() ? null : lots,
                plain.definition(),
                plain.day(),
                parts.isEmpty() ? null : plain.totals(),
                plain.memo(),
                remark.line(),
                remark.code(),
                remark.detail(),
                plain.shop(),
                plain.sale(),
                label.name(),
                label.memo(),
                ShopMark.in(first)
                        .map(mark -> new Address(prefix, mark.shop()).toString())
                        .orElse(null),
                label.secondary(),
                null,
                null);
    }

    /** A reclaim of everything has the amount of its lots. */
    private static @Nullable Long amount(AssetOperation requested, List<AssetViews.WalletLotView> lots) {
        if (!(requested instanceof Movement movement)) {
            return null;
        }
        if (!OperationList.takesAll(movement)) {
            return movement.amount();
        }
        return lots.stream()
                .map(AssetViews.WalletLotView::amount)
                .filter(units -> units != Placeholders.EVERYTHING)
                .reduce(Long::sum)
                .orElse(null);
    }

    public static AssetViews.WalletLotView lot(Day lastDay, long amount, AssetDefinition definition) {
        return new AssetViews.WalletLotView(lastDay.toText(), amount, definition.toQuantity(amount));
    }
}
