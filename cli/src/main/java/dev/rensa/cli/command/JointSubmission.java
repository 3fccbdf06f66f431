package dev.rensa.cli.command;

import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.error.JointException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.joint.JointLedger;
import dev.rensa.client.joint.Proposal;
import dev.rensa.client.joint.Submission;
import dev.rensa.client.receipt.ProvenPayment;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.protocol.verdict.RejectionReason;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Submits a proposal, and turns its outcome into sentences and an exit status. */
record JointSubmission(Proposal proposal, List<String> restores, NodeSession session) {

    private static final int BREAKS_A_RULE = 422;
    private static final String REPEAT = " Submit it again, which is safe. Do not make a new proposal.";

    /** The refusals that no later block can change. */
    private static final Set<String> TOO_LATE = Set.of(
            RejectionReason.DEADLINE_PASSED.code(),
            RejectionReason.LAST_DAY_PASSED.code(),
            RejectionReason.EXPIRED.code());

    void run(Duration patience) {
        Submission submission = submit(patience);
        String nonce = "the nonce " + proposal.nonce();
        String sentence = switch (submission.outcome()) {
            case FINAL ->
                submission.proof().orElseThrow().isCancellation()
                        ? "Final: every other proposal with " + nonce + " is cancelled."
                        : "Final: the proposal with " + nonce + " is carried out.";
            case REPEATED ->
                submission.proof().orElseThrow().isCancellation()
                        ? "Repeated: every other proposal with " + nonce + " was cancelled before."
                        : "Repeated: this proposal was carried out before, and is final. Nothing was paid again.";
            case CANCELLED -> throw cancelled(submission.proof().orElseThrow().transactionId());
            case NONCE_TAKEN -> throw taken(nonce, submission.proof().orElseThrow());
            case QUEUED ->
                throw open(
                        "queued",
                        "The node keeps this proposal with " + nonce + " until the account has used each earlier"
                                + " nonce and has the money. Submit or cancel the earlier proposals first." + REPEAT);
            case NOT_FINAL -> throw open("not-final", "This proposal is not final yet." + REPEAT);
            case UNKNOWN ->
                throw open(
                        "unknown-outcome",
                        "The account has used " + nonce + ", perhaps for this proposal, but the node has not proven"
                                + " for what. Look at " + proposal.account().address() + " in the explorer, or repeat"
                                + " this with a longer --timeout or another --node-url. Do not make a new proposal.");
        };
        ProvenPayment proof = submission.proof().orElseThrow();
        Terminal terminal = session.terminal();
        terminal.result(proof.json().with("repeated", submission.outcome() == Submission.Outcome.REPEATED));
        terminal.say(sentence);
        terminal.say("  transaction " + proof.transactionId() + ", block " + proof.height());
    }

    private Submission submit(Duration patience) {
        ReceiptVerifier verifier = verifier();
        NodeSession.Reached node = reach();
        try (var _ = session.terminal().progress("Waiting for the proposal")) {
            return node.withJointLedger(ledger -> deliver(node, ledger, patience, verifier));
        } catch (IllegalArgumentException unreadable) {
            throw unanswered(node);
        } catch (CommandFailure failure) {
            throw failure.status() == ExitStatus.UNAVAILABLE ? unanswered(node) : failure;
        }
    }

    /** A network that mines is not the account's network, so its node cannot know whether the proposal was paid. */
    private NodeSession.Reached reach() {
        try {
            return session.reach().getFirst();
        } catch (CommandFailure failure) {
            throw failure.status() == ExitStatus.REFUSED
                    ? open("wrong-network", "The node is in another network than the account." + REPEAT)
                    : failure;
        }
    }

    private Submission deliver(
            NodeSession.Reached node, JointLedger ledger, Duration patience, ReceiptVerifier verifier) {
        try {
            return ledger.submit(proposal, patience, verifier);
        } catch (RefusalException refusal) {
            throw refused(node, refusal);
        } catch (JointException e) {
            // A node of another network, or one that is behind, cannot know whether the proposal was paid.
            throw e.code().equals("wrong-network") || !isCaughtUp(node) ? open(e.code(), e.getMessage() + REPEAT) : e;
        }
    }

    /**
     * A node judges a transaction by the ledger's rules only while its nonce is unused. That refusal therefore shows that
     * the proposal is unpaid, if the node has caught up. After any other refusal, such as a proxy's, an earlier
     * submission may have been carried out.
     */
    private CommandFailure refused(NodeSession.Reached node, RefusalException refusal) {
        if (refusal.code().isEmpty() || refusal.status() >= 500) {
            return unanswered(node);
        }
        String reason = node.name() + " refuses: " + refusal.detail() + ".";
        return refusal.status() == BREAKS_A_RULE && isCaughtUp(node)
                ? CommandFailure.refused(refusal.code(), reason + advice(refusal.code()))
                : open(refusal.code(), reason + " This does not show that the proposal is unpaid." + REPEAT);
    }

    private String advice(String code) {
        if (code.equals(RejectionReason.WRONG_POLICY.code())) {
            return " `joint list` shows the present signers. If they have changed, make a new proposal.";
        }
        return TOO_LATE.contains(code)
                ? " It can never be carried out. Make a new proposal with --nonce " + proposal.nonce()
                        + ", or cancel it."
                : " The signatures stay valid: submit the proposal later, or cancel it.";
    }

    private static boolean isCaughtUp(NodeSession.Reached node) {
        return node.status().flag("ready");
    }

    private static CommandFailure unanswered(NodeSession.Reached node) {
        return open("no-answer", node.name() + " gives no usable answer, and may have got the proposal." + REPEAT);
    }

    private ReceiptVerifier verifier() {
        try {
            ReceiptVerifier verifier = proposal.account().verifier();
            for (String restore : restores) {
                verifier = verifier.restored(restore);
            }
            return verifier;
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(Display.sentence(String.valueOf(e.getMessage())));
        }
    }

    private static CommandFailure cancelled(String other) {
        return CommandFailure.refused(
                        "cancelled",
                        "This proposal was cancelled. It was not carried out, and never will be. See the transaction "
                                + other + ".")
                .with("transactionId", other);
    }

    /** The other transaction may pay the same bill, or be the very payment that this proposal was to cancel. */
    private static CommandFailure taken(String nonce, ProvenPayment other) {
        String paid = other.recipient()
                .map(recipient -> ", a payment to " + recipient + ",")
                .orElse(other.nextSigners().isEmpty() ? "" : ", a change of the signers,");
        return CommandFailure.refused(
                        "nonce-used",
                        "The transaction " + other.transactionId() + paid + " has used " + nonce
                                + " and WAS carried out."
                                + " This proposal comes too late, also if it is a cancellation. Check that transaction before you make a new proposal.")
                .with("transactionId", other.transactionId());
    }

    private static CommandFailure open(String code, String message) {
        return new CommandFailure(ExitStatus.OPEN, code, message);
    }
}
