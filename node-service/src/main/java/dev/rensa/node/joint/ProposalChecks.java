package dev.rensa.node.joint;

import dev.rensa.node.chain.ChainView;
import dev.rensa.protocol.execution.BlockContext;
import dev.rensa.protocol.execution.PolicyRules;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Optional;

/**
 * P-32: what the queue demands of a proposal, apart from valid signatures. It does not check funds and operations,
 * because earlier proposals may change them. Thread-safe.
 */
record ProposalChecks(ChainView chain) {

    Optional<Rejection> check(JointProposal proposal) {
        JointDraft draft = proposal.draft();
        if (chain.isImporting()) {
            return reject(RejectionReason.NOT_READY, "this node is still joining from a snapshot: use another node");
        }
        if (draft.blank().networkId() != Genesis.networkId(chain.networkHash())) {
            return reject(RejectionReason.WRONG_NETWORK, "the proposal is for another network");
        }
        if (proposal.signersOf(draft.policy().policy()).isEmpty()) {
            return reject(RejectionReason.WRONG_SIGNERS, "a present signer must sign a proposal before nodes relay it");
        }
        return BlockContext.of(chain.head().header(), chain.genesis())
                .checkJoint(draft.blank())
                .or(() -> checkOpen(draft))
                .or(() -> chain.knows(draft.sender())
                        ? Optional.empty()
                        : reject(RejectionReason.UNKNOWN_SENDER, "the account has never received coins or assets"));
    }

    /** The checks whose result a transaction of the account can change. */
    Optional<Rejection> checkOpen(JointDraft draft) {
        long next = chain.account(draft.sender()).nextNonce();
        if (draft.nonce() < next) {
            return reject(
                    RejectionReason.NONCE_TOO_LOW,
                    "nonce " + draft.nonce() + " is spent; the account's next nonce is " + next);
        }
        if (draft.nonce() - next >= JointProposal.OPEN_NONCES) {
            return reject(
                    RejectionReason.NONCE_TOO_FAR_AHEAD,
                    "proposals may have the next " + JointProposal.OPEN_NONCES + " nonces, from " + next
                            + " on. Carry out or cancel earlier ones");
        }
        return PolicyRules.check(draft.blank(), chain);
    }

    private static Optional<Rejection> reject(RejectionReason reason, String detail) {
        return Optional.of(new Rejection(reason, detail));
    }
}
