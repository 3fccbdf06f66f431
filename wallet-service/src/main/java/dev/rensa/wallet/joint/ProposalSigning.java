package dev.rensa.wallet.joint;

import dev.rensa.client.joint.OutsideForms;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.joint.Ecdsa;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.joint.ProposalStanding.Action;
import dev.rensa.wallet.joint.ProposalStanding.Warning;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.problem.WalletProblem;
import jakarta.inject.Singleton;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A person's decisions about a proposal. A signature is stored with its audit entry before it goes to a node. A repeated
 * decision changes nothing. Thread-safe.
 */
@Singleton
public final class ProposalSigning {

    /** A real file has a few readings. Each costs a verification for each key. */
    private static final int MAX_READINGS = 32;

    private final JointAccounts accounts;
    private final ProposalStore proposals;
    private final AccountEditor editor;
    private final QueueExchange exchange;
    private final Wallets wallets;
    private final AuditLog audit;

    public ProposalSigning(
            JointAccounts accounts,
            ProposalStore proposals,
            AccountEditor editor,
            QueueExchange exchange,
            Wallets wallets,
            AuditLog audit) {
        this.accounts = accounts;
        this.proposals = proposals;
        this.editor = editor;
        this.exchange = exchange;
        this.wallets = wallets;
        this.audit = audit;
    }

    /** Signs a proposal, or its cancellation, with the wallet's key. */
    public void sign(ProposalStanding standing, boolean declines, String actor) {
        JointAccount account = standing.account();
        JointProposal target = target(standing, declines);
        if (target.signatures().containsKey(account.ownKey())) {
            return;
        }
        Hash digest = digestToSign(standing, declines);
        if (!target.draft().keys().contains(account.ownKey())) {
            throw new ProblemException(
                    WalletProblem.NOT_A_SIGNER,
                    "the key of this wallet cannot sign this: attach the signature of a signer's key instead");
        }
        Signature signature;
        try (PrivateKey key = wallets.signerKey(account.wallet())) {
            signature = Ecdsa.sign(key, digest.toBytes());
        }
        store(standing, declines, account.ownKey(), signature, actor);
    }

    /** Adds a signature that a device or a key service has made. The file may have any of the {@link OutsideForms}. */
    public void attach(ProposalStanding standing, boolean declines, byte[] file, String actor) {
        JointProposal target = target(standing, declines);
        byte[] digest = target.draft().digest(standing.account().network()).toBytes();
        List<String> readings = OutsideForms.signatures(file);
        if (readings.isEmpty()) {
            throw new ProblemException(
                    WalletProblem.UNREADABLE_SIGNATURE,
                    "the file has no whole signature: expected DER or 64 bytes, as binary, hexadecimal digits or Base64");
        }
        Map.Entry<SignerKey, Signature> found = readings.stream()
                .distinct()
                .limit(MAX_READINGS)
                .map(digits -> Signature.of(HexFormat.of().parseHex(digits)))
                .flatMap(signature -> target.draft().keys().stream()
                        .filter(key -> Ecdsa.verify(key, digest, signature))
                        .map(key -> Map.entry(key, signature)))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.WRONG_SIGNATURE,
                        "this is no signer's signature of the digest "
                                + HexFormat.of().formatHex(digest)
                                + ". The device must sign these 32 bytes with ECDSA, without hashing them again"));
        if (!target.signatures().containsKey(found.getKey())) {
            var _ = digestToSign(standing, declines);
            store(standing, declines, found.getKey(), found.getValue(), actor);
        }
    }

    /** The digest of a proposal or of its cancellation. It refuses if nobody should sign that. */
    public static Hash digestToSign(ProposalStanding standing, boolean declines) {
        if (standing.actions().contains(declines ? Action.ATTACH_DECLINE : Action.ATTACH)) {
            return target(standing, declines).draft().digest(standing.account().network());
        }
        Set<Warning> warnings = standing.warnings();
        requireOpen(standing.proposal());
        if (warnings.contains(Warning.NONCE_USED) || warnings.contains(Warning.OTHER_SIGNERS)) {
            throw dead();
        }
        if (declines) {
            throw new ProblemException(
                    WalletProblem.NOT_SIGNABLE, "no other member knows this proposal: discard it instead");
        }
        if (standing.decline().toTransaction().isPresent()) {
            throw new ProblemException(
                    WalletProblem.NOT_SIGNABLE, "enough signers have declined this proposal, so it is being cancelled");
        }
        if (warnings.contains(Warning.LATE)) {
            throw new ProblemException(
                    WalletProblem.PROPOSAL_LATE,
                    "the deadline of this proposal has passed: decline it to free its nonce");
        }
        throw new ProblemException(
                WalletProblem.NOT_SIGNABLE,
                standing.proposal().isDecline()
                        ? "this is the cancellation of a nonce: decline it to agree"
                        : "the wallet cannot show this proposal, because it does not know one of its assets");
    }

    /** Drops a proposal that no present signer has signed. */
    public void discard(ProposalStanding standing, String actor) {
        var _ = editor.get(standing.account(), edit -> {
            StoredProposal present = present(standing);
            if (present.state() == ProposalState.DISCARDED) {
                return present;
            }
            requireOpen(present);
            if (!present.isLocal()) {
                throw new ProblemException(
                        WalletProblem.PROPOSAL_SHARED,
                        "a signer has signed this proposal, so other members may have it: decline it instead");
            }
            audit.add(actor, "proposal-discarded", describe(standing));
            return edit.discard(present);
        });
    }

    private void store(ProposalStanding standing, boolean declines, SignerKey key, Signature signature, String actor) {
        JointDraft draft = target(standing, declines).draft();
        var _ = editor.get(standing.account(), edit -> {
            requireOpen(present(standing));
            if (!draft.policy()
                    .equals(AccountPosition.of(edit.account(), proposals).policy())) {
                throw dead();
            }
            StoredProposal merged = edit.merge(new JointProposal(draft, Map.of(key, signature)));
            if (!edit.steps().isEmpty()) {
                audit.add(
                        actor,
                        declines ? "proposal-declined" : "proposal-signed",
                        describe(standing) + ", signed by " + key
                                + (key.equals(edit.account().ownKey()) ? "" : " elsewhere"));
            }
            return merged;
        });
        exchange.hurry(standing.account());
    }

    private StoredProposal present(ProposalStanding standing) {
        return proposals.find(standing.account(), standing.proposal().digest()).orElseThrow(ProposalStandings::unknown);
    }

    private static JointProposal target(ProposalStanding standing, boolean declines) {
        return declines ? standing.decline() : standing.proposal().proposal();
    }

    private static void requireOpen(StoredProposal proposal) {
        if (proposal.state() != ProposalState.OPEN) {
            throw new ProblemException(
                    WalletProblem.PROPOSAL_ENDED,
                    "this proposal has ended: its state is `" + proposal.state().code() + "`");
        }
    }

    private static ProblemException dead() {
        return new ProblemException(
                WalletProblem.PROPOSAL_ENDED,
                "the nonce of this proposal is used, or the signers have changed. Its state will show the outcome");
    }

    private String describe(ProposalStanding standing) {
        return accounts.describe(standing.account()) + ", proposal "
                + standing.proposal().digest().toHex();
    }
}
