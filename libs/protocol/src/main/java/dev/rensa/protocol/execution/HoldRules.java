package dev.rensa.protocol.execution;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.AssetKey;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.HoldKey;
import dev.rensa.protocol.state.KnownAccount;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.Instant;
import java.util.Optional;

/**
 * Applies one operation on a hold (docs/internals/protocol-holds.md). The caller rolls back after a rejection, and moves
 * the coins by their {@link Effect}s.
 *
 * <p>A hold ends by the deletion of its entry. Taking it twice, or taking and releasing it, therefore fails like an
 * operation on a hold that never existed.
 */
final class HoldRules {

    private final HoldTerms terms;
    private final HoldKey key;
    private final PublicKey sender;
    private final long timeMillis;
    private final StateOverlay state;

    private HoldRules(HoldTerms terms, PublicKey sender, long timeMillis, StateOverlay state) {
        this.terms = terms;
        this.key = new HoldKey(terms);
        this.sender = sender;
        this.timeMillis = timeMillis;
        this.state = state;
    }

    static Optional<Rejection> apply(HoldOperation operation, PublicKey sender, long timeMillis, StateOverlay state) {
        HoldRules rules = new HoldRules(operation.terms(), sender, timeMillis, state);
        Optional<Rejection> broken = switch (operation) {
            case HoldOperation.Place _ -> rules.checkPlace();
            case HoldOperation.Take _ -> rules.requireOpen().or(rules::checkTake);
            case HoldOperation.Release _ -> rules.requireOpen().or(rules::checkRelease);
        };
        if (broken.isEmpty()) {
            rules.carryOut(operation);
        }
        return broken;
    }

    /** R-O8: the entry, the markers and the lots. */
    private void carryOut(HoldOperation operation) {
        boolean isNew = operation instanceof HoldOperation.Place;
        state.put(new OpenHold(key, isNew));
        if (isNew) {
            // The payee must be able to send its answer, also if it has never had anything.
            state.put(new KnownAccount(new KnownAccountKey(terms.payee()), true));
        }
        for (LotChange change : LotChange.of(operation, sender)) {
            if (change.change() > 0) {
                state.put(new KnownAccount(new KnownAccountKey(change.holder()), true));
            }
            state.add(change.lot(), change.change());
        }
    }

    /** R-O4: the payer places a hold that the payee could take now. */
    private Optional<Rejection> checkPlace() {
        if (!terms.payer().equals(sender)) {
            return reject(RejectionReason.INVALID_HOLD, "the terms name another payer than the sender");
        }
        if (terms.deadlineMillis() - timeMillis > HoldTerms.MAX_AHEAD_MILLIS) {
            return reject(
                    RejectionReason.DEADLINE_TOO_FAR, "the deadline " + deadline() + " is more than 31 days ahead");
        }
        return requireInTime()
                .or(() -> state.entry(key).isEmpty()
                        ? Optional.empty()
                        : reject(RejectionReason.HOLD_EXISTS, "a hold with the same terms is open"))
                .or(() -> checkLeg(terms.held(), terms.payer(), terms.payee()))
                .or(() -> checkLeg(terms.price(), terms.payee(), terms.payer()))
                .or(() -> requireCovered(terms.held()));
    }

    /** R-O5: only the payee takes, until the deadline, and both legs obey the rules of a transfer. */
    private Optional<Rejection> checkTake() {
        if (!terms.payee().equals(sender)) {
            return reject(RejectionReason.NOT_PAYEE, "only the payee of a hold can take it");
        }
        return requireInTime()
                .or(() -> checkLeg(terms.held(), terms.payer(), terms.payee()))
                .or(() -> checkLeg(terms.price(), terms.payee(), terms.payer()))
                .or(() -> requireCovered(terms.price()));
    }

    /** R-O6: the payee releases at any time, and anybody after the deadline. No standing prevents the return. */
    private Optional<Rejection> checkRelease() {
        return terms.payee().equals(sender) || terms.isLateAt(timeMillis) || isIssuerWhoFrozePayer()
                ? Optional.empty()
                : reject(
                        RejectionReason.HOLD_NOT_LATE, "until " + deadline() + " only the payee can release this hold");
    }

    /** The recovery of a lost key must reach held points too. Nobody can take such a hold anyway. */
    private boolean isIssuerWhoFrozePayer() {
        return state.asset(terms.held().asset())
                .filter(asset -> asset.issuer().equals(sender))
                .filter(asset -> state.standing(terms.payer(), asset.id()).frozen())
                .isPresent();
    }

    private Optional<Rejection> requireOpen() {
        return state.entry(key).isEmpty()
                ? reject(
                        RejectionReason.UNKNOWN_HOLD,
                        "hold " + terms.id() + " is not open: it was taken, released or never placed")
                : Optional.empty();
    }

    private Optional<Rejection> requireInTime() {
        return terms.isLateAt(timeMillis)
                ? reject(
                        RejectionReason.DEADLINE_PASSED,
                        "the deadline " + deadline() + " has passed; the ledger time is "
                                + Instant.ofEpochMilli(timeMillis))
                : Optional.empty();
    }

    /** R-O7: an asset can be transferred between the two accounts, and lives until the deadline. */
    private Optional<Rejection> checkLeg(Leg leg, PublicKey from, PublicKey to) {
        if (leg.isCoins()) {
            return Optional.empty();
        }
        if (!(state.entry(new AssetKey(leg.asset())) instanceof AssetState asset)) {
            return reject(RejectionReason.UNKNOWN_ASSET, "no asset has the id " + leg.asset());
        }
        AssetDefinition definition = asset.definition();
        if (leg.lastDay().isBefore(definition.dayAt(terms.deadlineMillis()))) {
            return reject(
                    RejectionReason.DEADLINE_TOO_FAR,
                    definition.symbol() + " with the expiry date " + leg.lastDay() + " expires before the deadline "
                            + deadline());
        }
        return new OperationRules(from, asset, timeMillis, state).requireTransferableTo(to);
    }

    private Optional<Rejection> requireCovered(Leg leg) {
        return leg.isCoins()
                ? Optional.empty()
                : state.asset(leg.asset())
                        .flatMap(asset -> new OperationRules(sender, asset, timeMillis, state)
                                .requireCovered(new LotKey(sender, leg.asset(), leg.lastDay()), leg.amount()));
    }

    private Instant deadline() {
        return Instant.ofEpochMilli(terms.deadlineMillis());
    }

    private static Optional<Rejection> reject(RejectionReason reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }
}
