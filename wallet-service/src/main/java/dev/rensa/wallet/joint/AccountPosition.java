package dev.rensa.wallet.joint;

import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.util.Objects;

/**
 * A joint account's next nonce and present signers.
 *
 * @param isProven whether blocks show both. Otherwise they are a node's word
 */
public record AccountPosition(long nextNonce, PolicyRevision policy, boolean isProven) {

    /** A node's word counts only for blocks that the wallet has not read. */
    static AccountPosition of(JointAccount account, ProposalStore proposals) {
        JointAccount.Claim claim = account.claim();
        StoredProposal last = proposals.carriedOutUpTo(account, Long.MAX_VALUE).orElse(null);
        if (last == null) {
            boolean isComplete = account.coverage().isComplete();
            // Only a genesis can have changed the policy of an account without transactions.
            return new AccountPosition(
                    isComplete ? 0 : claim.nextNonce(),
                    isComplete && claim.nextNonce() > 0 && account.firstPolicy() != null
                            ? PolicyRevision.first(account.firstPolicy())
                            : claim.policy(),
                    isComplete && claim.policy().isFirst());
        }
        boolean isCovered = blockOf(last).height() >= account.coverage().from();
        return isCovered || claim.nextNonce() <= last.nonce() + 1
                ? new AccountPosition(last.nonce() + 1, last.policyAfter(), isCovered)
                : new AccountPosition(claim.nextNonce(), claim.policy(), false);
    }

    static FollowedBlock blockOf(StoredProposal carriedOut) {
        return Objects.requireNonNull(Objects.requireNonNull(carriedOut.end()).block());
    }

    /** Whether nodes would keep a proposal of this draft. */
    boolean admits(JointDraft draft) {
        return draft.policy().equals(policy)
                && draft.nonce() >= nextNonce
                && draft.nonce() - nextNonce < JointProposal.OPEN_NONCES;
    }
}
