package dev.rensa.wallet.transfer.fate;

import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.fate.ForgottenMatch.Other;
import dev.rensa.wallet.transfer.fate.Verdict.End;
import dev.rensa.wallet.transfer.step.StepKind;
import java.time.Instant;
import java.util.List;

/** Decides what becomes of a transfer. It reads and changes nothing. */
public final class Fate {

    /** Reason of a transfer that a client cancelled. */
    public static final String CANCELLED = "cancelled";

    /** Reason of a repeated request that had ended unpaid before the database lost it. */
    public static final String ENDED_BEFORE = "ended-before";

    /** Reason of a transfer whose nonce another transaction has. */
    public static final String NONCE_USED = "nonce-used";

    /** Explains the refusal of a request whose key only the ledger knows. */
    public static final String KEY_USED =
            "this Idempotency-Key was used for another request, which the ledger has and the"
                    + " database has lost: use a new key only for what is not paid";

    private static final String EXPIRED = "expired";
    private static final Verdict KEEP = new Verdict.Keep();

    private Fate() {}

    public static Verdict decide(Evidence evidence) {
        if (!(evidence.finding() instanceof Finding.Conclusive || evidence.finding() instanceof Finding.InBlock)) {
            if (evidence.forgotten() instanceof ForgottenMatch.Signed(Transaction forgotten)) {
                return new Verdict.Adopt(forgotten);
            }
            if (evidence.forgotten() == Other.UNDECIDED) {
                return KEEP;
            }
        }
        Verdict verdict = byFinding(evidence);
        boolean isLost = evidence.wasFinal() && !(evidence.finding() instanceof Finding.NetworkReset);
        return isLost && verdict instanceof End end ? asLost(end, evidence) : verdict;
    }

    private static Verdict byFinding(Evidence evidence) {
        return switch (evidence.finding()) {
            case Finding.Due _ -> ofDue(evidence.forgotten());
            case Finding.Cancelled _ ->
                evidence.hasCompleteHistory() ? failed(CANCELLED, "cancelled before anything was signed") : KEEP;
            case Finding.InBlock it -> new Verdict.Mined(it.transaction(), it.block());
            case Finding.NonceUsed it ->
                it.isOwnCancellation() || evidence.hasCompleteHistory() ? ofUsedNonce(evidence) : KEEP;
            case Finding.NonceHidden _ ->
                new Verdict.Hold(
                        WalletProblem.HISTORY_MISSING.code(),
                        "its nonce was used in a block that no node has, so it may be paid: do not pay it again."
                                + " The wallet needs a node with all blocks");
            case Finding.DeadlinePassed it -> ofDeadline(evidence, it);
            case Finding.Unsignable it -> failed(it.code(), it.detail());
            case Finding.NonceOfOther it ->
                usedUp(
                        TransferState.REPLACED,
                        NONCE_USED,
                        "transfer " + it.other() + " has its nonce "
                                + evidence.transfer().nonce() + ": request this transfer again when that one is final");
            case Finding.NetworkReset _ ->
                failed(Transfer.NETWORK_RESET, "the network was reset, and its former chain is gone");
            case Finding.MissingAfterReturn _ ->
                usedUp(
                        TransferState.REPLACED,
                        LostTransfer.REASON,
                        "the wallet had adopted another ledger before this one was restored");
        };
    }

    private static Verdict ofDue(ForgottenMatch forgotten) {
        if (forgotten == Other.KEY_USED) {
            return failed(WalletProblem.IDEMPOTENCY_KEY_REUSED.code(), KEY_USED);
        }
        if (forgotten == Other.REGROUPED) {
            return failed(
                    ENDED_BEFORE, "some of its operations were carried out before the wallet's database went back");
        }
        return new Verdict.Sign();
    }

    /** A lost payment is signed again instead. No node can prove that a transaction is in none of its blocks. */
    private static Verdict ofDeadline(Evidence evidence, Finding.DeadlinePassed passed) {
        Transfer transfer = evidence.transfer();
        boolean isOwed = evidence.wasFinal() && transfer.state().isUnderWay() && !transfer.isBeingCancelled();
        boolean isUnpaid = passed.isUnusedAtOwnNode() || (passed.hasSeenAllBlocks() && evidence.hasCompleteHistory());
        if (isOwed || !isUnpaid) {
            return KEEP;
        }
        String deadline = switch (transfer.order()) {
            case Order.Coins _ -> "height " + transfer.validUntil();
            case Order.Assets _ ->
                Instant.ofEpochMilli(transfer.validUntilMillis()).toString();
        };
        String why = "it was valid up to " + deadline + ", and no block up to height " + passed.height() + " pays it";
        return new End(TransferState.EXPIRED, EXPIRED, why, true);
    }

    private static End ofUsedNonce(Evidence evidence) {
        Transfer transfer = evidence.transfer();
        if (evidence.forgotten() == Other.KEY_USED) {
            return usedUp(TransferState.FAILED, WalletProblem.IDEMPOTENCY_KEY_REUSED.code(), KEY_USED);
        }
        if (!transfer.isBeingCancelled()) {
            return usedUp(
                    TransferState.REPLACED,
                    NONCE_USED,
                    "a transaction that the database did not know has used nonce " + transfer.nonce()
                            + ": request this transfer again");
        }
        List<Obstacle> obstacles = transfer.signing().obstacles();
        if (transfer.order() instanceof Order.Assets assets && !obstacles.isEmpty()) {
            Rejection why = assets.operations().describe(obstacles.getFirst());
            return usedUp(TransferState.FAILED, why.reason().code(), why.detail());
        }
        if (transfer.order() instanceof Order.Coins coins
                && transfer.isOverdue(evidence.nowMillis())
                && evidence.last(StepKind.CANCELLED_BY_CLIENT).isEmpty()) {
            return usedUp(
                    TransferState.EXPIRED,
                    EXPIRED,
                    "it was not paid by " + Instant.ofEpochMilli(coins.expiresAtMillis()) + ", and its nonce "
                            + transfer.nonce() + " is used up");
        }
        if (evidence.last(StepKind.FOUND_ENDED).isPresent()) {
            return usedUp(
                    TransferState.FAILED,
                    ENDED_BEFORE,
                    "this request had ended unpaid before the wallet's database went back: use a new key to pay it");
        }
        return usedUp(
                TransferState.REPLACED,
                CANCELLED,
                "its nonce " + transfer.nonce() + " was used by "
                        + transfer.order().describeCancellation());
    }

    private static End asLost(End end, Evidence evidence) {
        String why = "the chain lost this payment, and it was not paid again: "
                + evidence.last(StepKind.GIVEN_UP).orElse(end.detail());
        return new End(end.state(), LostTransfer.REASON, why, end.freesNonce());
    }

    private static End failed(String code, String detail) {
        return new End(TransferState.FAILED, code, detail, true);
    }

    private static End usedUp(TransferState state, String code, String detail) {
        return new End(state, code, detail, false);
    }
}
