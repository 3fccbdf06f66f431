package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.PaymentJournal;
import dev.rensa.client.error.NotFinalException;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Payment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Looks after one sent payment. */
@Command(name = "payment", description = "Show, wait for or cancel a payment.")
public final class PaymentCommands {

    static final String ID = "the id of a sent payment";

    private static final String TIMEOUT = "how long to wait for its end (default: 180)";

    private static final int MAX_NAMED = 5;

    private PaymentCommands() {}

    @Command(
            name = "show",
            description = "Show a payment and its state.",
            footer = {"payment show ID", "payment show order-4711"})
    static void show(
            @Parameters(paramLabel = "ID", description = ID + ", or its idempotency key, reference or transaction")
                    String name,
            @Mixin WalletSession session) {
        PaymentJournal payments = session.rensa().payments();
        Payment payment;
        try {
            payment = payments.get(name);
        } catch (RefusalException e) {
            if (e.status() != 404) {
                throw e;
            }
            payment = payments.get(onlyMatch(name, session).orElseThrow(() -> e).id());
        }
        describe(payment, session);
    }

    private static Optional<Payment> onlyMatch(String name, WalletSession session) {
        List<Payment> found = session.rensa()
                .payments()
                .sent(Where.any().search(name).pageSize(MAX_NAMED))
                .items();
        if (found.size() > 1) {
            throw CommandFailure.usage("Several payments have this name. Give one of their ids, such as "
                    + found.stream().map(Payment::id).collect(Collectors.joining(", ")) + ".");
        }
        return found.stream().findFirst();
    }

    @Command(name = "wait", description = "Wait until a payment is final.", footer = "payment wait ID")
    static void await(
            @Parameters(paramLabel = "ID", description = ID) String id,
            @Option(names = "--timeout", defaultValue = "180", paramLabel = "SECONDS", description = TIMEOUT)
                    int seconds,
            @Mixin WalletSession session) {
        describe(awaitFinal(session.rensa().payments().get(id), seconds, session), session);
    }

    @Command(
            name = "cancel",
            description = {
                "Try to cancel a payment that is not final.",
                "The exit status is 0 only if it has ended unpaid."
            },
            footer = "payment cancel ID")
    static void cancel(
            @Parameters(paramLabel = "ID", description = ID) String id,
            @Option(names = "--timeout", defaultValue = "180", paramLabel = "SECONDS", description = TIMEOUT)
                    int seconds,
            @Mixin WalletSession session) {
        PaymentJournal payments = session.rensa().payments();
        Payment payment = payments.get(id);
        try {
            awaitFinal(payment.state().hasEnded() ? payment : payments.cancel(payment), seconds, session);
        } catch (PaymentFailedException unpaid) {
            describe(unpaid.payment(), session);
            return;
        }
        throw new CommandFailure(
                ExitStatus.REFUSED,
                "paid",
                ("The payment is final, so nothing can cancel it. " + howToUndo(payment, session.terminal())).strip());
    }

    private static String howToUndo(Payment payment, Terminal terminal) {
        String kind = payment.operations().stream()
                .map(OperationDetails::kind)
                .findFirst()
                .orElse("transfer");
        return switch (kind) {
            case "transfer" -> "Ask its recipient to pay it back.";
            case "redeem" -> "Only the issuer can give the amount back, with " + terminal.command("asset refund") + ".";
            case "issue" -> "If the asset is controllable, " + terminal.command("revoke") + " undoes it.";
            case "reclaim" -> "If the asset is controllable, " + terminal.command("reclaim") + " moves the amount.";
            case "hold" -> "Its payee can release the hold, and it returns by itself after the deadline.";
            case "freeze" -> terminal.command("unfreeze") + " ends the freeze.";
            default -> "";
        };
    }

    private static Payment awaitFinal(Payment payment, int seconds, WalletSession session) {
        try (var _ = session.terminal().progress("Waiting for finality")) {
            return session.rensa().payments().awaitFinal(payment, Duration.ofSeconds(seconds));
        } catch (NotFinalException open) {
            String message = "The payment is " + open.payment().state().code() + ", and may still be paid. "
                    + session.terminal().command("payment wait " + payment.id()) + " waits longer.";
            throw new CommandFailure(ExitStatus.OPEN, "not-final", message)
                    .with("payment", open.payment().json());
        }
    }

    private static void describe(Payment payment, WalletSession session) {
        Terminal terminal = session.terminal();
        terminal.result(payment.json());
        TextTable table = new TextTable();
        for (PaymentPart part : PaymentPart.of(payment.json(), session)) {
            table.row(
                    part.kind(),
                    (part.amount() + " " + part.symbol()).strip()
                            + part.from()
                                    .map(from -> " from " + session.names().nameOf(from))
                                    .orElse("")
                            + part.to()
                                    .map(to -> " to " + session.names().nameOf(to))
                                    .orElse(""));
            if (!part.lastDays().isEmpty()) {
                table.row("last day", part.lastDays());
            }
            if (!part.memo().isEmpty() && payment.hold().isEmpty()) {
                table.row("memo", part.memo());
            }
        }
        payment.hold().ifPresent(hold -> {
            if (!hold.memo().isEmpty()) {
                table.row("memo", hold.memo());
            }
            table.row("deadline", HoldText.deadline(hold));
            if (payment.isFinal()) {
                table.row("hold id", hold.id());
            }
        });
        table.row("fee", Display.amount(session.quantity(payment.fee())));
        payment.reason().ifPresent(reason -> table.row("reason", reason));
        payment.idempotencyKey().ifPresent(key -> table.row("idempotency key", key));
        payment.reference().ifPresent(reference -> table.row("reference", reference));
        payment.json()
                .findObject("metadata")
                .ifPresent(metadata -> metadata.names().forEach(name -> table.row("  " + name, metadata.text(name))));
        payment.traceId().ifPresent(id -> table.row("trace", id));
        payment.transactionId().ifPresent(id -> table.row("transaction", id));
        payment.height().ifPresent(height -> table.row("block", height));
        terminal.say("Payment " + payment.id() + " is " + payment.state().code() + ".");
        terminal.say(table);
    }
}
