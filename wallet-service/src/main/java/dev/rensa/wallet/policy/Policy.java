package dev.rensa.wallet.policy;

import dev.rensa.protocol.crypto.PublicKey;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A wallet's spending limits. Amounts are in mon and include fees. Null means no limit.
 *
 * @param maxTransfer limit per transfer
 * @param maxDay limit within any 24 hours
 * @param approvalAbove larger transfers need approval
 * @param recipients who may be paid; empty for anybody
 */
public record Policy(
        @Nullable Long maxTransfer,
        @Nullable Long maxDay,
        @Nullable Long approvalAbove,
        Set<PublicKey> recipients) {

    /** Maximum number of recipients of a list: it is read for each transfer. */
    public static final int MAX_RECIPIENTS = 1000;

    /** The policy that allows everything. */
    public static final Policy NONE = new Policy(null, null, null, Set.of());

    public Policy {
        recipients = Set.copyOf(recipients);
    }

    public Policy withMaxTransfer(long mon) {
        return new Policy(mon, maxDay, approvalAbove, recipients);
    }

    public Policy withMaxDay(long mon) {
        return new Policy(maxTransfer, mon, approvalAbove, recipients);
    }

    public Policy withApprovalAbove(long mon) {
        return new Policy(maxTransfer, maxDay, mon, recipients);
    }

    public Policy withRecipients(Set<PublicKey> allowed) {
        return new Policy(maxTransfer, maxDay, approvalAbove, allowed);
    }

    /** Whether that sum waits for approval. */
    public boolean wantsApproval(long cost) {
        return approvalAbove != null && cost > approvalAbove;
    }
}
