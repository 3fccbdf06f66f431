package dev.rensa.client.joint;

import java.time.Instant;
import java.util.List;

/**
 * The queue of a joint account, as one node reports it. A node can hide a proposal, but it cannot change one or forge a
 * signature. Only {@link JointLedger#submit} proves an outcome.
 *
 * @param account with its present signers
 * @param height of the newest block
 * @param ledgerTime the time against which deadlines count
 * @param proposals by nonce, and then the oldest first
 * @param unreadableNonces those of proposals that this library cannot show, for example with an asset that is not defined
 *     yet
 */
public record OpenProposals(
        JointAccount account,
        long nextNonce,
        long height,
        Instant ledgerTime,
        List<Proposal> proposals,
        List<Long> unreadableNonces) {

    /** What can still become of a proposal. */
    public enum Standing {
        /** It is carried out when it has its signatures, and the earlier nonces are used. */
        OPEN,
        /** Another proposal has the same nonce, and only one of them is carried out. */
        RIVAL,
        /** An open change of the signers has an earlier nonce. If that is carried out, this proposal never is. */
        BEHIND_CHANGE,
        /** Its deadline has passed. */
        LATE,
        /** Its policy is not the account's present one. */
        OTHER_SIGNERS,
        /** This proposal or another transaction was carried out with its nonce. */
        NONCE_USED
    }

    /** Copies the lists. */
    public OpenProposals {
        proposals = List.copyOf(proposals);
        unreadableNonces = List.copyOf(unreadableNonces);
    }

    /** Judges any proposal of the account, also one from a file. */
    public Standing standingOf(Proposal proposal) {
        if (proposal.nonce() < nextNonce) {
            return Standing.NONCE_USED;
        }
        if (!proposal.account().hasPolicyOf(account)) {
            return Standing.OTHER_SIGNERS;
        }
        long lastHeight = proposal.content().findNumber("validUntil").orElse(0);
        if (proposal.deadline().filter(ledgerTime::isAfter).isPresent() || (lastHeight != 0 && lastHeight <= height)) {
            return Standing.LATE;
        }
        if (unreadableNonces.contains(proposal.nonce())
                || proposals.stream()
                        .anyMatch(other -> other.nonce() == proposal.nonce() && !other.isCopyOf(proposal))) {
            return Standing.RIVAL;
        }
        boolean isBehindChange = proposals.stream()
                .anyMatch(other ->
                        other.nonce() < proposal.nonce() && other.nextPolicy().isPresent());
        return isBehindChange ? Standing.BEHIND_CHANGE : Standing.OPEN;
    }
}
