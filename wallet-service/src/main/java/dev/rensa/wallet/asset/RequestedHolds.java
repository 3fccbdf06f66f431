package dev.rensa.wallet.asset;

import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;

/**
 * Compares and completes the terms of a requested hold. A request may leave two things to the planner: the lot, and the
 * time from which the deadline counts. For example, "300 POINT for 600 seconds" has {@link Placeholders#ANY_LOT} and the
 * deadline 600,000. No real deadline is that early. A hold that waits for an approval therefore keeps its whole time.
 */
public final class RequestedHolds {

    private RequestedHolds() {}

    /** Whether a deadline counts from the moment of planning. */
    public static boolean isRelative(long deadlineMillis) {
        return deadlineMillis <= HoldTerms.MAX_AHEAD_MILLIS;
    }

    public static boolean lacksLot(HoldTerms requested) {
        return requested.held().lastDay().equals(Placeholders.ANY_LOT);
    }

    public static HoldTerms withSalt(HoldTerms requested, long salt) {
        return with(requested, requested.deadlineMillis(), salt);
    }

    /** The terms with the deadline that they have when they are planned at a ledger time. */
    static HoldTerms datedAt(HoldTerms requested, long timeMillis) {
        long deadline = requested.deadlineMillis();
        return with(requested, isRelative(deadline) ? timeMillis + deadline : deadline, requested.salt());
    }

    /** Whether an operation carries out a requested one. A repeated request has another salt than the first. */
    static boolean isPaidBy(HoldOperation requested, AssetOperation signed) {
        if (!(requested instanceof HoldOperation.Place(HoldTerms asked)
                && signed instanceof HoldOperation.Place(HoldTerms placed))) {
            return requested.equals(signed);
        }
        if (!asked.held().asset().equals(placed.held().asset())) {
            return false;
        }
        long deadline = isRelative(asked.deadlineMillis()) ? placed.deadlineMillis() : asked.deadlineMillis();
        HoldTerms dated = with(asked, deadline, placed.salt());
        return placed.equals(lacksLot(asked) ? dated.fromLot(placed.held().lastDay()) : dated);
    }

    private static HoldTerms with(HoldTerms terms, long deadlineMillis, long salt) {
        return new HoldTerms(
                terms.payer(), terms.payee(), terms.held(), terms.price(), deadlineMillis, salt, terms.memo());
    }
}
