package dev.rensa.node.joint;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import java.util.Comparator;

/** One proposal in the queue. The lock of {@link ProposalQueue} guards it. */
final class Queued {

    /** What an entry counts beside its transaction. It covers the surplus signatures and the indexes. */
    private static final int OVERHEAD_BYTES = 1_024;

    /** The first pause is short, because a peer that was one block behind may have refused the proposal. */
    private static final long FIRST_PAUSE_MILLIS = 1_000;

    private static final long LONGEST_PAUSE_MILLIS = 60_000;

    static final Comparator<Queued> BY_NONCE =
            Comparator.<Queued>comparingLong(it -> it.draft().nonce()).thenComparingLong(it -> it.sequence);

    /** A flood from accounts with few coins does not delay the others. The order changes with the balances. */
    static final Comparator<Queued> BY_URGENCY =
            Comparator.<Queued>comparingDouble(it -> it.account.bytesPerMon()).thenComparingLong(it -> it.sequence);

    final Hash digest;
    final AccountQueue account;

    /** The present signer whose share it uses. */
    final SignerKey sponsor;

    final long arrivedMillis;

    private final long sequence;

    private JointProposal proposal;
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private long repeatMillis;

    Queued(
            JointProposal proposal,
            Hash digest,
            SignerKey sponsor,
            AccountQueue account,
            long sequence,
            long nowMillis) {
        this.proposal = proposal;
        this.digest = digest;
        this.sponsor = sponsor;
        this.account = account;
        this.sequence = sequence;
        this.arrivedMillis = nowMillis;
        this.repeatMillis = nowMillis + pauseMillis;
    }

    static int bytesOf(JointDraft draft) {
        return draft.blank().size() + OVERHEAD_BYTES;
    }

    int bytes() {
        return bytesOf(draft());
    }

    JointProposal proposal() {
        return proposal;
    }

    JointDraft draft() {
        return proposal.draft();
    }

    /** Adds the verified signatures of another copy, and returns whether any is new. */
    boolean merge(JointProposal copy, long nowMillis) {
        if (copy.without(proposal).signatures().isEmpty()) {
            return false;
        }
        proposal = proposal.with(copy.signatures());
        pauseMillis = FIRST_PAUSE_MILLIS;
        repeatMillis = nowMillis + pauseMillis;
        return true;
    }

    /** Whether it is time to send it again. Each such time doubles the next pause. */
    boolean takeRepetition(long nowMillis) {
        if (nowMillis < repeatMillis) {
            return false;
        }
        pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, 2 * pauseMillis);
        repeatMillis = nowMillis + pauseMillis;
        return true;
    }
}
