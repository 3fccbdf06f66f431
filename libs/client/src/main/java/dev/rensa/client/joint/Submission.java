package dev.rensa.client.joint;

import dev.rensa.client.receipt.ProvenPayment;
import java.util.Optional;

/**
 * What has become of a submitted proposal.
 *
 * @param proof the final transaction that has the proposal's nonce; empty if the outcome is still open
 */
public record Submission(Outcome outcome, Optional<ProvenPayment> proof) {

    /** Submitting again is safe after each of them. */
    public enum Outcome {
        /** This call has carried the proposal out, and that is final. */
        FINAL,
        /** The proposal was carried out before, perhaps with other signers. Nothing was paid again. */
        REPEATED,
        /** A cancellation has used the nonce, so the proposal is never carried out. */
        CANCELLED,
        /** Another transaction was carried out with the nonce. Check whether it pays the same bill. */
        NONCE_TAKEN,
        /** The node keeps the proposal until the account's earlier nonces are used, or until it has the money. */
        QUEUED,
        /** The nonce is still unused. The proposal may yet be carried out. */
        NOT_FINAL,
        /** The nonce is used, but the node has not proven by which transaction. It may be this proposal. */
        UNKNOWN
    }

    /** Whether the proposal is carried out for good, by this call or an earlier one. */
    public boolean isFinal() {
        return outcome == Outcome.FINAL || outcome == Outcome.REPEATED;
    }
}
