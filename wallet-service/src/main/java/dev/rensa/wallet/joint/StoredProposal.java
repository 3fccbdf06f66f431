package dev.rensa.wallet.joint;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.wallet.transfer.FollowedBlock;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A proposal whose signatures are verified, and what has become of it.
 *
 * @param joint the id of its {@link JointAccount}
 * @param isDecline whether it is the cancellation that members sign to decline the proposals of its nonce
 * @param reopenings how often it was open again after an end
 * @param mined its transaction. It stays when the ledger loses the block, so that this proposal wins again
 * @param refusal the last answer of a node that did not take it
 */
public record StoredProposal(
        String joint,
        Hash digest,
        JointProposal proposal,
        boolean isDecline,
        long seenAtMillis,
        int reopenings,
        @Nullable Transaction mined,
        @Nullable End end,
        @Nullable Refusal refusal) {

    /**
     * How a proposal has ended.
     *
     * @param transaction the one that has ended it, if the wallet knows one
     */
    public record End(
            ProposalState state,
            long atMillis,
            @Nullable TransactionId transaction,
            @Nullable FollowedBlock block) {}

    /** A node's code and sentence. Both are a stranger's text, so they are cut. */
    public record Refusal(String code, String detail) {

        private static final int MAX_DETAIL = 300;

        static Refusal of(String code, @Nullable String detail) {
            String text = Objects.requireNonNullElse(detail, "").replaceAll("\\p{C}", "?");
            return new Refusal(
                    code.matches("[a-z0-9-]{1,64}") ? code : "refused",
                    text.substring(0, Math.min(text.length(), MAX_DETAIL)));
        }
    }

    public JointDraft draft() {
        return proposal.draft();
    }

    public long nonce() {
        return draft().nonce();
    }

    public ProposalState state() {
        return end == null ? ProposalState.OPEN : end.state();
    }

    /** Whether no present signer has signed it. Nodes do not take it then, so no other member knows it. */
    public boolean isLocal() {
        return proposal.signersOf(draft().policy().policy()).isEmpty();
    }

    public boolean isSignedBy(SignerKey key) {
        return proposal.signatures().containsKey(key);
    }

    /** After a restore of the ledger, a former loser may have been proposed again. It must not be paid twice. */
    boolean yieldsToFormerWinner(List<StoredProposal> open) {
        return mined == null
                && !isDecline
                && open.stream().anyMatch(other -> other.nonce() == nonce() && other.mined != null);
    }

    /** Its position in lists, which sorts by {@link #seenAtMillis}. */
    public String place() {
        return HexFormat.of().toHexDigits(seenAtMillis)
                + joint.substring(0, 16)
                + digest.toHex().substring(0, 16);
    }

    /** The account's policy once this is carried out. */
    PolicyRevision policyAfter() {
        return draft().nextPolicy().map(draft().policy()::followedBy).orElse(draft().policy());
    }

    StoredProposal with(Map<SignerKey, Signature> signatures) {
        return new StoredProposal(
                joint, digest, proposal.with(signatures), isDecline, seenAtMillis, reopenings, mined, end, refusal);
    }

    StoredProposal minedAs(Transaction transaction) {
        return new StoredProposal(joint, digest, proposal, isDecline, seenAtMillis, reopenings, transaction, end, null);
    }

    StoredProposal ended(End how) {
        return new StoredProposal(joint, digest, proposal, isDecline, seenAtMillis, reopenings, mined, how, null);
    }

    StoredProposal reopened() {
        return new StoredProposal(joint, digest, proposal, isDecline, seenAtMillis, reopenings + 1, mined, null, null);
    }
}
