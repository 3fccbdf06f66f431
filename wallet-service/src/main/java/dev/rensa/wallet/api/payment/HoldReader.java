package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.asset.OperationReader;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.asset.RequestedHolds;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads requests for holds. It checks their form; the writer checks them against the ledger. Thread-safe. */
@Singleton
final class HoldReader {

    /** 30 days. The protocol permits one more, so no difference between clocks can make a request fail. */
    static final long MAX_SECONDS = 30 * 86_400L;

    private final Nodes nodes;
    private final AssetLookup lookup;
    private final Assets assets;

    HoldReader(Nodes nodes, AssetLookup lookup, Assets assets) {
        this.nodes = nodes;
        this.lookup = lookup;
        this.assets = assets;
    }

    HoldOperation place(PublicKey payer, HoldBodies.NewHold body) {
        PublicKey payee = RequestReader.address(
                body.recipient(), "recipient", nodes.requireNetwork().addressPrefix());
        Leg held = leg(body.asset(), new Size(body.amount(), body.coins(), body.quantity()), body.lastDay());
        Leg price = body.price() == null ? Leg.NONE : price(body.price());
        String memo = Objects.requireNonNullElse(body.memo(), "");
        // The terms are checked first, because a hold's memo is shorter than a payment's.
        HoldOperation place = wellFormed(() -> new HoldOperation.Place(
                new HoldTerms(payer, payee, held, price, deadline(body), Placeholders.NO_SALT, memo)));
        var _ = RequestReader.memo(memo);
        return place;
    }

    HoldOperation take(HoldTerms terms, HoldBodies.NewTake body) {
        Size size = new Size(body.amount(), body.coins(), body.quantity());
        if (!size.isGiven()) {
            RequestReader.requireLeftOut(body.amount(), body.coins(), body.quantity());
        }
        Leg held = terms.held();
        // The payer chooses the terms, so a payee who only charges must not pay a price, or get other points.
        if (terms.hasPrice()) {
            throw new ProblemException(
                    WalletProblem.HOLD_HAS_PRICE,
                    "the hold has a price: to pay it and take everything, accept the offer");
        }
        AssetId expected = body.asset() == null || lookup.isCoin(body.asset())
                ? AssetId.ZERO
                : lookup.named(body.asset()).id();
        if ((body.asset() != null || size.isGiven()) && !expected.equals(held.asset())) {
            throw new ProblemException(
                    WalletProblem.OTHER_ASSET,
                    body.asset() == null
                            ? "the hold has no coins: name the `asset` that you expect"
                            : "the hold has no " + body.asset());
        }
        AssetDefinition asset = held.isCoins() ? null : assets.definition(held.asset());
        long amount = size.isGiven() ? size.of(asset, body.asset() != null) : held.amount();
        if (amount > held.amount()) {
            throw new ProblemException(
                    RejectionReason.MORE_THAN_HELD,
                    "the hold has only "
                            + (asset == null ? Amount.inWords(held.amount()) : asset.format(held.amount())));
        }
        return wellFormed(() -> new HoldOperation.Take(terms, amount));
    }

    /** Such an offer is a mistake or a trap, like 2 coins for 500 coins. It can only be declined. */
    static void requireTwoAssets(HoldOperation operation) {
        HoldTerms terms = operation.terms();
        if (!(operation instanceof HoldOperation.Release)
                && terms.hasPrice()
                && terms.price().asset().equals(terms.held().asset())) {
            throw new ProblemException(
                    RejectionReason.INVALID_HOLD,
                    "both sides of this offer are " + (terms.held().isCoins() ? "coins" : "the same asset")
                            + ": the price must be in something else");
        }
    }

    private Leg price(HoldBodies.NewPrice body) {
        if (body.asset() != null && !lookup.isCoin(body.asset()) && body.lastDay() == null) {
            throw ProblemException.malformed(
                    "a price in an asset needs `lastDay`: the expiry date of the points that you want, or \"never\"");
        }
        return leg(body.asset(), new Size(body.amount(), body.coins(), body.quantity()), body.lastDay());
    }

    private Leg leg(@Nullable String asset, Size size, @Nullable String lastDay) {
        if (asset == null || lookup.isCoin(asset)) {
            if (lastDay != null) {
                throw ProblemException.malformed("coins have no `lastDay`: it belongs to another `asset`");
            }
            return Leg.ofCoins(size.of(null, asset != null));
        }
        AssetDefinition definition = lookup.named(asset);
        return new Leg(
                definition.id(),
                lastDay == null ? Placeholders.ANY_LOT : OperationReader.lastDay(lastDay),
                size.of(definition, true));
    }

    private static long deadline(HoldBodies.NewHold body) {
        if (RequestReader.isGiven(body.seconds()) == RequestReader.isGiven(body.deadlineMillis())) {
            throw ProblemException.malformed(
                    "give either `seconds` (how long the hold lasts) or `deadlineMillis` (its end, in milliseconds since 1970)");
        }
        if (RequestReader.isGiven(body.seconds())) {
            long seconds = RequestReader.integer(body.seconds(), "seconds", Long.MIN_VALUE);
            if (seconds < 1 || seconds > MAX_SECONDS) {
                throw new ProblemException(
                        seconds < 1 ? RejectionReason.DEADLINE_PASSED : RejectionReason.DEADLINE_TOO_FAR,
                        "a hold lasts from 1 second to 30 days (" + MAX_SECONDS + " seconds)");
            }
            return Duration.ofSeconds(seconds).toMillis();
        }
        long deadline = RequestReader.integer(body.deadlineMillis(), "deadlineMillis", Long.MIN_VALUE);
        if (RequestedHolds.isRelative(deadline)) {
            throw new ProblemException(
                    RejectionReason.DEADLINE_PASSED,
                    "`deadlineMillis` lies in 1970 or earlier: it counts milliseconds, not seconds");
        }
        return deadline;
    }

    private static HoldOperation wellFormed(Supplier<HoldOperation> operation) {
        try {
            return operation.get();
        } catch (MalformedException e) {
            throw new ProblemException(e.rejection());
        }
    }

    /** The three fields that can give an amount. */
    private record Size(
            @Nullable JsonNode amount,
            @Nullable JsonNode coins,
            @Nullable JsonNode quantity) {

        boolean isGiven() {
            return RequestReader.isGiven(amount) || RequestReader.isGiven(coins) || RequestReader.isGiven(quantity);
        }

        /** The mon, or with an asset its units. A {@code quantity} is coins only if the request names the coin. */
        long of(@Nullable AssetDefinition asset, boolean isNamed) {
            if (asset == null && isNamed) {
                return RequestReader.amount(amount, RequestReader.asCoins(quantity, coins))
                        .mon();
            }
            if (RequestReader.isGiven(asset == null ? quantity : coins)) {
                throw ProblemException.malformed(
                        asset == null
                                ? "`quantity` needs an `asset`: give the symbol of the coin or of an asset"
                                : "`coins` is no amount of " + asset.symbol() + ": give `quantity` or `amount`");
            }
            return asset == null
                    ? RequestReader.amount(amount, coins).mon()
                    : OperationReader.units(amount, quantity, asset);
        }
    }
}
