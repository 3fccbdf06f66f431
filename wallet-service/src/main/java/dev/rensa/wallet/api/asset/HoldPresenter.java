package dev.rensa.wallet.api.asset;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.asset.RequestedHolds;
import java.time.Duration;
import java.util.function.Function;

/** Shows holds. */
public record HoldPresenter(String prefix, String coinSymbol, Function<AssetId, AssetDefinition> definitions) {

    /** The unit of coins in an operation. Listeners recognise a take of coins by it. No asset can have this symbol. */
    private static final String MON = "MON";

    public HoldViews.WalletHoldView hold(HoldTerms terms) {
        return hold(terms, true);
    }

    private HoldViews.WalletHoldView hold(HoldTerms terms, boolean isPlanned) {
        long deadline = terms.deadlineMillis();
        boolean isRelative = !isPlanned && RequestedHolds.isRelative(deadline);
        return new HoldViews.WalletHoldView(
                isPlanned ? terms.id().toHex() : null,
                new Address(prefix, terms.payer()).toString(),
                new Address(prefix, terms.payee()).toString(),
                leg(terms.held(), terms.held().amount()),
                terms.hasPrice() ? leg(terms.price(), terms.price().amount()) : null,
                isRelative ? null : deadline,
                isRelative ? Duration.ofMillis(deadline).toSeconds() : null,
                terms.memo());
    }

    private HoldViews.WalletLegView leg(Leg leg, long amount) {
        if (leg.isCoins()) {
            String coins = Amount.ofMon(amount).toCoins();
            return new HoldViews.WalletLegView(amount, coins, null, coinSymbol, Amount.COIN_DECIMALS, coins, null);
        }
        AssetDefinition asset = definitions.apply(leg.asset());
        String lastDay = leg.lastDay().equals(Placeholders.ANY_LOT)
                ? null
                : leg.lastDay().toText();
        return new HoldViews.WalletLegView(
                amount, null, leg.asset().toHex(), asset.symbol(), asset.decimals(), asset.toQuantity(amount), lastDay);
    }

    /**
     * An operation from the side of one account. It has no {@code recipient} and no {@code amount}, because a program that
     * knows no holds would read them as a payment.
     *
     * @param isPaid whether a transaction or a plan carries it out
     */
    AssetViews.WalletOperationView operation(
            HoldOperation operation, boolean isPaid, PublicKey account, OperationPresenter.Remark remark) {
        HoldTerms terms = operation.terms();
        AssetDefinition asset = terms.held().isCoins() ? null : definitions.apply(operation.asset());
        long change = operation.changes().stream()
                .filter(each ->
                        each.account().equals(account) && each.leg().asset().equals(operation.asset()))
                .mapToLong(HoldOperation.Change::amount)
                .sum();
        boolean isPlanned = !(operation instanceof HoldOperation.Place)
                || (isPaid && !RequestedHolds.isRelative(terms.deadlineMillis()) && !RequestedHolds.lacksLot(terms));
        String kind = operation.kind().code();
        return new AssetViews.WalletOperationView(
                kind,
                operation.asset().toHex(),
                asset == null ? MON : asset.symbol(),
                asset == null ? 0 : asset.decimals(),
                null,
                null,
                null,
                null,
                isPaid ? change : null,
                null,
                null,
                null,
                null,
                null,
                terms.memo(),
                remark.line(),
                remark.code(),
                remark.detail(),
                null,
                null,
                kind,
                terms.memo(),
                null,
                false,
                hold(terms, isPlanned),
                operation instanceof HoldOperation.Take take ? leg(terms.held(), take.amount()) : null);
    }
}
