package dev.rensa.protocol.execution;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.AssetKey;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.Guardian;
import dev.rensa.protocol.state.GuardianKey;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.ReversalSum;
import dev.rensa.protocol.state.Standing;
import dev.rensa.protocol.state.SymbolKey;
import dev.rensa.protocol.state.SymbolState;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Appoint;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetOperation.Clear;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.HandOver;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Reclaim;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Optional;

/** Applies one operation of a sender (docs/internals/protocol-assets.md). The caller rolls back after a rejection. */
public final class OperationRules {

    /** See {@link Day#MAX_AHEAD}. */
    public static final int MAX_DAYS_AHEAD = Day.MAX_AHEAD;

    /** The fee that each definition in a transaction requires. */
    public static final Amount DEFINITION_FEE = Amount.ofCoins(1);

    private final PublicKey sender;
    private final AssetState asset;
    private final AssetDefinition definition;
    private final long timeMillis;
    private final Day today;
    private final StateOverlay state;

    OperationRules(PublicKey sender, AssetState asset, long timeMillis, StateOverlay state) {
        this.sender = sender;
        this.asset = asset;
        this.definition = asset.definition();
        this.timeMillis = timeMillis;
        this.today = definition.dayAt(timeMillis);
        this.state = state;
    }

    /** Applies an operation without the checks of its transaction. The wallet plans requests with it. */
    public static Optional<Rejection> apply(
            AssetOperation operation, PublicKey sender, BlockContext context, StateOverlay state) {
        if (operation instanceof Define define) {
            return define(define.definition(), sender, context, state);
        }
        if (RulesVersion.of(operation.kind()) > context.rules()) {
            return Optional.of(needsLaterRules(operation.kind(), context));
        }
        if (operation instanceof HoldOperation hold) {
            return HoldRules.apply(hold, sender, context.timeMillis(), state);
        }
        // R-A6: the asset exists.
        return state.entry(new AssetKey(operation.asset())) instanceof AssetState asset
                ? new OperationRules(sender, asset, context.timeMillis(), state).apply(operation)
                : reject(RejectionReason.UNKNOWN_ASSET, "no asset has the id " + operation.asset());
    }

    /** R-A16: the rejection of an operation that the rules of a block do not have. */
    public static Rejection needsLaterRules(OperationKind kind, BlockContext context) {
        return context.needsRules(RulesVersion.of(kind), "it");
    }

    /** R-A5: the creator defines an asset, with a symbol that is free. */
    private static Optional<Rejection> define(
            AssetDefinition definition, PublicKey sender, BlockContext context, StateOverlay state) {
        String symbol = definition.symbol();
        if (!definition.creator().equals(sender)) {
            return reject(RejectionReason.NOT_ISSUER, "the definition of " + symbol + " names another creator");
        }
        SymbolKey key = new SymbolKey(symbol);
        if (definition.namesCoin(context.coinSymbol()) || !state.entry(key).isEmpty()) {
            return reject(RejectionReason.SYMBOL_TAKEN, "the symbol " + symbol + " is taken; choose another one");
        }
        AssetState asset = AssetState.of(definition);
        state.put(asset);
        state.put(new SymbolState(key, asset.id()));
        return Optional.empty();
    }

    private Optional<Rejection> apply(AssetOperation operation) {
        return switch (operation) {
            case Define _, HoldOperation _ -> throw new IllegalArgumentException(operation.kind() + " has other rules");
            case Issue it -> requireIssuer().or(() -> issue(it));
            case Send it ->
                require(AssetFlag.TRANSFERABLE)
                        .or(() -> requireUnfrozen(sender, "sender"))
                        .or(() -> move(it));
            case Redeem it -> redeem(it);
            case SetStanding it -> requireIssuer().or(() -> setStanding(it));
            case Reclaim it ->
                requireIssuer().or(() -> require(AssetFlag.CONTROLLABLE)).or(() -> move(it));
            case HandOver it -> handOver(it);
            case Clear it -> clear(it);
            case Certify it -> certify(it);
            case Refund it -> requireIssuer().or(() -> refund(it));
            case Revoke it -> requireIssuer().or(() -> revoke(it));
            case Appoint it -> appoint(it);
        };
    }

    /** R-A8 and R-A9 for one leg of a hold. */
    Optional<Rejection> requireTransferableTo(PublicKey recipient) {
        return require(AssetFlag.TRANSFERABLE)
                .or(() -> requireUnfrozen(sender, "sender"))
                .or(() -> requireUnfrozen(recipient, "recipient"))
                .or(() -> requireMember(recipient));
    }

    /** R-A7: only the issuer issues, changes standings, reclaims, refunds and revokes. */
    private Optional<Rejection> requireIssuer() {
        return asset.issuer().equals(sender)
                ? Optional.empty()
                : reject(RejectionReason.NOT_ISSUER, "the sender is not the issuer of " + definition.symbol());
    }

    /** R-A8: the definition permits transfers, or freezing, reclaiming and revoking. */
    private Optional<Rejection> require(AssetFlag flag) {
        if (definition.is(flag)) {
            return Optional.empty();
        }
        return flag == AssetFlag.TRANSFERABLE
                ? reject(RejectionReason.NOT_TRANSFERABLE, definition.symbol() + " can be redeemed but not transferred")
                : reject(
                        RejectionReason.NOT_CONTROLLABLE,
                        definition.symbol() + " is not controllable, so its issuer cannot freeze, reclaim or revoke");
    }

    /** R-A9: a frozen account neither spends nor receives. No other asset has frozen accounts. */
    private Optional<Rejection> requireUnfrozen(PublicKey account, String role) {
        return definition.is(AssetFlag.CONTROLLABLE)
                        && state.standing(account, asset.id()).frozen()
                ? reject(
                        RejectionReason.ACCOUNT_FROZEN,
                        "the issuer of " + definition.symbol() + " has frozen the " + role + "'s account")
                : Optional.empty();
    }

    /** R-A9: only members receive an asset for members. */
    private Optional<Rejection> requireMember(PublicKey account) {
        return definition.is(AssetFlag.MEMBERS_ONLY)
                        && !state.standing(account, asset.id()).member()
                ? reject(
                        RejectionReason.NOT_MEMBER,
                        definition.symbol() + " is for members only, and its issuer has not admitted the recipient")
                : Optional.empty();
    }

    private Optional<Rejection> issue(Issue issue) {
        Optional<Rejection> broken = requireRoom(issue).or(() -> move(issue));
        if (broken.isEmpty()) {
            AssetCalendar.add(asset, today, issue.lastDay(), issue.amount(), 0, state);
        }
        return broken;
    }

    /** R-A17: no more is refunded than was redeemed, so no total is negative. */
    private Optional<Rejection> refund(Refund refund) {
        long redeemed = asset.redeemed() - state.reversed(asset.id()).refunded();
        if (refund.amount() > redeemed) {
            return reject(
                    RejectionReason.REFUND_TOO_LARGE,
                    "it would refund " + definition.format(refund.amount()) + ", but only "
                            + definition.format(redeemed) + " were redeemed and not yet refunded");
        }
        Optional<Rejection> broken = requireRoom(refund).or(() -> move(refund));
        if (broken.isEmpty()) {
            AssetCalendar.reverse(asset.id(), today, refund.lastDay(), refund.amount(), 0, state);
        }
        return broken;
    }

    private Optional<Rejection> revoke(Revoke revoke) {
        Optional<Rejection> broken = require(AssetFlag.CONTROLLABLE).or(() -> move(revoke));
        if (broken.isEmpty()) {
            AssetCalendar.reverse(asset.id(), today, revoke.lastDay(), 0, revoke.amount(), state);
        }
        return broken;
    }

    /** R-A11: the last day is near enough, and the totals have room. */
    private Optional<Rejection> requireRoom(Movement credit) {
        if (!credit.lastDay().isNever() && credit.lastDay().number() - today.number() > MAX_DAYS_AHEAD) {
            return reject(
                    RejectionReason.LAST_DAY_TOO_FAR,
                    "the expiry date " + credit.lastDay() + " is more than " + MAX_DAYS_AHEAD + " days after " + today);
        }
        long amount = credit.amount();
        ReversalSum reversed = state.reversed(asset.id());
        long credited = asset.issued() + reversed.refunded();
        if (amount > Long.MAX_VALUE - credited) {
            return reject(
                    RejectionReason.TOTAL_OVERFLOW,
                    "all issues and refunds together would exceed " + definition.format(Long.MAX_VALUE));
        }
        // The calendar is read only if the cap depends on what has expired.
        if (definition.cap() == 0 || credited - asset.redeemed() - reversed.revoked() + amount <= definition.cap()) {
            return Optional.empty();
        }
        long outstanding = AssetCalendar.at(timeMillis, asset, state).outstanding();
        return outstanding + amount <= definition.cap()
                ? Optional.empty()
                : reject(
                        RejectionReason.CAP_EXCEEDED,
                        definition.format(outstanding) + " are outstanding, so " + definition.format(amount)
                                + " more would exceed the cap of " + definition.format(definition.cap()));
    }

    private Optional<Rejection> redeem(Redeem redeem) {
        Optional<Rejection> broken = requireUnfrozen(sender, "sender")
                .or(() -> requireUnfrozen(redeem.shop(), "shop"))
                .or(() -> move(redeem));
        if (broken.isEmpty()) {
            AssetCalendar.add(asset, today, redeem.lastDay(), 0, redeem.amount(), state);
        }
        return broken;
    }

    /** R-A10: the lot has not expired, and it covers a debit. */
    private Optional<Rejection> move(Movement movement) {
        if (movement.lastDay().isBefore(today)) {
            return reject(
                    RejectionReason.LAST_DAY_PASSED,
                    "the expiry date " + movement.lastDay() + " has passed; the day of " + definition.symbol() + " is "
                            + today);
        }
        for (LotChange change : LotChange.of(movement, sender)) {
            Optional<Rejection> broken =
                    change.change() < 0 ? requireCovered(change.lot(), movement.amount()) : receive(change.holder());
            if (broken.isPresent()) {
                return broken;
            }
            state.add(change.lot(), change.change());
        }
        return Optional.empty();
    }

    Optional<Rejection> requireCovered(LotKey key, long amount) {
        Lot lot = state.lot(key);
        if (lot.amount() >= amount) {
            return Optional.empty();
        }
        Day lastDay = key.lastDay();
        return reject(
                RejectionReason.INSUFFICIENT_LOT,
                "it needs " + definition.format(amount) + ", but the lot "
                        + (lastDay.isNever() ? "without an expiry date" : "with the expiry date " + lastDay) + " has "
                        + definition.format(lot.amount()));
    }

    private Optional<Rejection> receive(PublicKey recipient) {
        makeKnown(recipient);
        return requireUnfrozen(recipient, "recipient").or(() -> requireMember(recipient));
    }

    private void makeKnown(PublicKey account) {
        state.put(new KnownAccount(new KnownAccountKey(account), true));
    }

    private Optional<Rejection> setStanding(SetStanding change) {
        Standing now = state.standing(change.account(), asset.id());
        if (change.kind() == OperationKind.ADMIT) {
            state.put(new Standing(now.stateKey(), true, now.frozen()));
            return Optional.empty();
        }
        state.put(new Standing(now.stateKey(), now.member(), change.kind() == OperationKind.FREEZE));
        return require(AssetFlag.CONTROLLABLE);
    }

    /** R-A18: the guardian hands over like the issuer. */
    private Optional<Rejection> handOver(HandOver handOver) {
        state.put(asset.withIssuer(handOver.issuer()));
        makeKnown(handOver.issuer());
        return state.guardian(asset.id()).equals(Optional.of(sender)) ? Optional.empty() : requireIssuer();
    }

    /** R-A18: only the guardian replaces a guardian, so a stolen key of the issuer cannot. */
    private Optional<Rejection> appoint(Appoint appoint) {
        Optional<PublicKey> guardian = state.guardian(asset.id());
        if (guardian.isPresent() && !guardian.get().equals(sender)) {
            return reject(
                    RejectionReason.NOT_GUARDIAN,
                    definition.symbol() + " has a guardian, and only that guardian can appoint another one");
        }
        state.put(new Guardian(new GuardianKey(asset.id()), appoint.guardian()));
        makeKnown(appoint.guardian());
        return guardian.isPresent() ? Optional.empty() : requireIssuer();
    }

    /** R-A12: the lot need not exist. A stranger could otherwise fail the holder's transaction by clearing first. */
    private Optional<Rejection> clear(Clear clear) {
        state.put(new LotKey(clear.holder(), asset.id(), clear.lastDay()).absent());
        return requireOver(clear.lastDay());
    }

    /** R-A12: certified totals are true. */
    private Optional<Rejection> certify(Certify certify) {
        return requireOver(certify.day()).or(() -> {
            AssetTotals real = AssetCalendar.atEndOf(certify.day(), asset.id(), state);
            return real.equals(certify.totals())
                    ? Optional.empty()
                    : reject(
                            RejectionReason.WRONG_TOTALS,
                            "at the end of " + certify.day() + ", " + definition.format(real.issued())
                                    + " were issued, " + definition.toQuantity(real.redeemed()) + " redeemed, "
                                    + definition.toQuantity(real.expired()) + " expired and "
                                    + definition.toQuantity(real.outstanding()) + " outstanding");
        });
    }

    private Optional<Rejection> requireOver(Day day) {
        return day.isBefore(today)
                ? Optional.empty()
                : reject(
                        RejectionReason.DAY_NOT_OVER,
                        (day.isNever() ? "it names no day" : day + " is not over") + "; the day of "
                                + definition.symbol() + " is " + today);
    }

    private static Optional<Rejection> reject(RejectionReason reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }
}
