package dev.rensa.wallet.shop.sale;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import dev.rensa.protocol.transaction.OperationKind;
import java.util.List;
import java.util.Optional;

/**
 * The operations that give a sale's points to another account than the sale's. The issue is followed by an admission of
 * the sale's account. That account has held points, so it gains no right. The admission tells a restored wallet whose
 * points these were, because the wallet may have forgotten the recovery.
 */
public final class ForwardedIssue {

    /** Transactions on the chain have this memo, so it must never change. */
    private static final String MEMO = "forwarded";

    private ForwardedIssue() {}

    static List<AssetOperation> of(Issue promised, PublicKey recipient) {
        return List.of(
                to(recipient, promised),
                new SetStanding(OperationKind.ADMIT, promised.asset(), promised.recipient(), MEMO));
    }

    /** The issue to the sale's account that these operations replace, if they have this form. */
    public static Optional<Issue> promisedIn(List<AssetOperation> operations) {
        return operations.size() > 1
                        && operations.getFirst() instanceof Issue issue
                        && operations.get(1) instanceof SetStanding former
                        && former.memo().equals(MEMO)
                ? Optional.of(to(former.account(), issue))
                : Optional.empty();
    }

    private static Issue to(PublicKey recipient, Issue issue) {
        return new Issue(issue.asset(), recipient, issue.lastDay(), issue.amount(), issue.memo());
    }
}
