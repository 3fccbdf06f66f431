package dev.rensa.protocol.execution;

import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.state.ChangedPolicy;
import dev.rensa.protocol.state.PolicyKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Optional;

/** Decides which policy signs for a joint account (docs/internals/protocol-joint.md). */
public final class PolicyRules {

    private PolicyRules() {}

    /**
     * R-J7: only the present policy signs. Anybody can sign versions 5 to 7 in the name of any account, so their valid
     * signatures say nothing about the sender before this check. It reads no state for an ordinary transaction.
     */
    public static Optional<Rejection> check(Transaction transaction, StateReader state) {
        return transaction.policy().flatMap(signing -> {
            Optional<PolicyRevision> changed = state.changedPolicy(transaction.sender());
            return changed.map(signing::equals).orElse(signing.isFirst())
                    ? Optional.empty()
                    : Optional.of(new Rejection(
                            RejectionReason.WRONG_POLICY,
                            "it is not signed under the account's present policy, which has the revision "
                                    + changed.map(PolicyRevision::number).orElse(0L)));
        });
    }

    /** R-J8: a change takes effect for the next transaction, also in the same block. */
    static void change(Transaction transaction, StateOverlay state) {
        transaction
                .nextPolicy()
                .flatMap(next -> transaction.policy().map(present -> present.followedBy(next)))
                .ifPresent(next -> state.put(new ChangedPolicy(new PolicyKey(transaction.sender()), next)));
    }
}
