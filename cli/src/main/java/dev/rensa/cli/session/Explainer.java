package dev.rensa.cli.session;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.error.ApprovalPendingException;
import dev.rensa.client.error.JointException;
import dev.rensa.client.error.NotFinalException;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentApproval;
import dev.rensa.client.view.PayoutSummary;
import dev.rensa.transport.RouteException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.util.Optional;
import java.util.Set;

/** Turns whatever ends a command into sentences with a way out, and an exit status. */
public final class Explainer {

    private final WalletSession session;
    private final Terminal terminal;

    public Explainer(WalletSession session) {
        this.session = session;
        this.terminal = session.terminal();
    }

    public CommandFailure explain(Throwable thrown) {
        return switch (thrown) {
            case CommandFailure failure -> failure.code().equals("not-issuer") ? whilePreparing(failure) : failure;
            case RouteException route
            when route.isUnknownHost() ->
                new CommandFailure(ExitStatus.UNAVAILABLE, "no-answer", String.valueOf(route.getMessage()));
            case RouteException route -> CommandFailure.usage(String.valueOf(route.getMessage()));
            case RefusalException refusal ->
                onTheWay(refusal, refusal.code()).orElseGet(() -> whilePreparing(refused(refusal)));
            case WalletUnavailableException lost -> onTheWay(lost, lost.code()).orElseGet(() -> unavailable(lost));
            case UnknownOutcomeException unknown -> unknown(unknown);
            case NotFinalException open -> notFinal(open.payment());
            case PaymentFailedException failed -> failed(failed.payment());
            case ApprovalPendingException pending -> pending(pending.approval());
            case PayoutIncompleteException incomplete -> incomplete(incomplete.payout());
            case JointException joint ->
                new CommandFailure(
                        joint.code().startsWith("invalid-") ? ExitStatus.USAGE : ExitStatus.REFUSED,
                        joint.code(),
                        String.valueOf(joint.getMessage()));
            default -> internal(thrown);
        };
    }

    /** A failure of a proxy or of TLS. An answer with a code comes from the wallet itself. */
    private Optional<CommandFailure> onTheWay(RensaException failure, String code) {
        return code.isEmpty()
                ? session.route()
                        .advice(failure)
                        .map(text -> new CommandFailure(ExitStatus.UNAVAILABLE, "no-answer", text))
                : Optional.empty();
    }

    private CommandFailure refused(RefusalException refusal) {

        if (Set.of("", "not-acceptable").contains(refusal.code())
                || (refusal.code().equals("not-found") && !isAboutAReceipt())) {
            return new CommandFailure(
                    ExitStatus.USAGE,
                    "no-wallet",
                    session.url() + " is not a wallet service, or one that is too old for this command."
                            + " Check --wallet-url and RENSA_WALLET_URL.");
        }
        ExitStatus status = refusal.status() == 400 ? ExitStatus.USAGE : ExitStatus.REFUSED;
        return new CommandFailure(status, refusal.code(), new RefusalAdvice(session, refusal).message());
    }

    /** The wallet has a code for each thing that it lacks. Its not-found means a path, or a receipt that no node has. */
    private boolean isAboutAReceipt() {
        try {
            return session.intent() instanceof Intent.Proof
                    && session.rensa().status().json().has("openTransfers");
        } catch (RensaException e) {
            return !(e instanceof RefusalException refusal && refusal.status() == 404);
        }
    }

    private CommandFailure unavailable(WalletUnavailableException failure) {
        String next =
                session.isLocal() ? "`./rensa up` starts what is down." : "Check the address, or try again later.";
        Throwable cause = failure.getCause();
        String message = cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException
                ? "The wallet at " + session.url() + " does not answer. " + next
                : "The wallet cannot do this now: " + failure.reason() + ". "
                        + (failure.code().isEmpty() ? next : "Try again later.");
        return new CommandFailure(
                ExitStatus.UNAVAILABLE, failure.code().isEmpty() ? "no-answer" : failure.code(), message);
    }

    /** A revoked API key, or an asset with a new issuer, can stop the repetition of a paid request. */
    private CommandFailure whilePreparing(CommandFailure failure) {
        return session.mayRepeat() && failure.status() == ExitStatus.REFUSED ? inDoubt(failure) : failure;
    }

    private static CommandFailure inDoubt(CommandFailure refusal) {
        return new CommandFailure(
                        ExitStatus.OPEN,
                        "unknown-outcome",
                        refusal.getMessage()
                                + " This run changed nothing, but an earlier one may have been carried out."
                                + " Remove the cause, and repeat the command with the same key or order number.")
                .with("refusal", refusal.code());
    }

    private CommandFailure unknown(UnknownOutcomeException unknown) {
        Optional<RefusalException> uncertain = unknown.refusal();
        if (uncertain.isPresent()) {
            return inDoubt(refused(uncertain.get()))
                    .with("idempotencyKey", unknown.idempotencyKey().orElseThrow());
        }
        if (unknown.getCause() instanceof RefusalException refusal
                && refusal.code().equals("approval-refused")) {
            return new CommandFailure(
                    ExitStatus.OPEN,
                    "unknown-outcome",
                    "The payment was refused after a restore. The original wallet may have paid it, so look in the"
                            + " explorer before you pay again.");
        }
        String what = "The wallet's answer was lost. ";
        return unknown.idempotencyKey()
                .map(key -> open("unknown-outcome", what, key))
                .orElseGet(() -> new CommandFailure(
                        ExitStatus.OPEN,
                        "unknown-outcome",
                        what + "Check whether it was carried out before you repeat it."));
    }

    private CommandFailure notFinal(Payment payment) {
        String what = repetition(payment) + "Payment " + payment.id() + " is "
                + payment.state().code() + ", but not final yet"
                + payment.reason().map(reason -> ": " + reason).orElse("") + ". ";
        return payment.idempotencyKey()
                .map(key -> open("not-final", what, key))
                .orElseGet(() -> new CommandFailure(
                        ExitStatus.OPEN,
                        "not-final",
                        what + terminal.command("payment wait " + payment.id()) + " waits longer."))
                .with("payment", payment.json());
    }

    private static CommandFailure failed(Payment payment) {
        String message = repetition(payment) + "Payment " + payment.id() + " ended unpaid: "
                + payment.reason().orElse(payment.state().code())
                + ". A new attempt needs a new --idempotency-key, or none.";
        return new CommandFailure(
                        ExitStatus.REFUSED,
                        payment.reasonCode().orElse(payment.state().code()),
                        message)
                .with("payment", payment.json());
    }

    private CommandFailure pending(PaymentApproval approval) {
        String message =
                "The wallet's policy asks for a second person, so do not send it again. It is carried out after "
                        + terminal.command("approval approve " + approval.id()) + " with that person's key.";
        return new CommandFailure(ExitStatus.APPROVAL, "approval-pending", message).with("approval", approval.json());
    }

    private static CommandFailure incomplete(PayoutSummary payout) {
        String what = (payout.isRepeated() ? Sending.repetition(payout.createdAt()) + " " : "") + "Of "
                + Display.count(payout.lines(), "line") + ", " + payout.finalLines() + " are paid, "
                + payout.unpaidLines() + " ended unpaid and " + payout.openLines() + " are open. ";
        CommandFailure failure = payout.openLines() > 0
                ? open("not-final", what, payout.idempotencyKey())
                : new CommandFailure(
                        payout.finalLines() == 0 ? ExitStatus.REFUSED : ExitStatus.PARTIAL,
                        "payout-incomplete",
                        what + "Pay only the unpaid ones again, with a new --idempotency-key or none.");
        return failure.with("payout", payout.json());
    }

    private static String repetition(Payment payment) {
        return payment.isRepeated() ? Sending.repetition(payment.createdAt()) + " " : "";
    }

    private static CommandFailure open(String code, String what, String key) {
        return new CommandFailure(ExitStatus.OPEN, code, what + Sending.howToRepeat(key)).with("idempotencyKey", key);
    }

    private CommandFailure internal(Throwable thrown) {
        terminal.trace(thrown);
        // The library checks arguments in this way, before it sends them.
        return thrown instanceof IllegalArgumentException
                ? CommandFailure.usage(Display.sentence(String.valueOf(thrown.getMessage())))
                : new CommandFailure(
                        ExitStatus.INTERNAL,
                        "internal",
                        "The command failed unexpectedly (" + thrown + "). Check its effect before you repeat it;"
                                + " RENSA_DEBUG=1 shows details for a report.");
    }
}
