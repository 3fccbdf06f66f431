package dev.rensa.cli.session;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ProgressLine;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.PaymentOrder;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Asset;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentState;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every command that sends something, and the wait for its end. */
public final class Sending {

    private static final int FAUCET_ATTEMPTS = 5;

    private @Nullable String key;
    private boolean isRandom;

    @Option(names = "--no-wait", description = "end when the wallet has accepted it, before it is final")
    boolean noWait;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "how long to wait for finality (default: 180)")
    int timeoutSeconds = 180;

    @Mixin
    WalletSession session;

    public Sending(WalletSession session) {
        this.session = session;
    }

    @Option(
            names = "--idempotency-key",
            paramLabel = "KEY",
            description = "with the same key, a repeated command is carried out only once (default: a random one;"
                    + " move-in and wallet create have fixed ones)")
    void useKey(@Nullable String given) {
        key = given;
        session.preparesRepetition(given != null);
    }

    public WalletSession session() {
        return session;
    }

    public boolean waits() {
        return !noWait;
    }

    public Duration timeout() {
        return Duration.ofSeconds(timeoutSeconds);
    }

    /** The key of this command. */
    public String key() {
        if (key == null) {
            key = UUID.randomUUID().toString();
            isRandom = true;
        }
        if (!key.matches("[!-~]+")) {
            throw CommandFailure.usage("--idempotency-key takes ASCII characters without spaces, such as order-4711.");
        }
        return key;
    }

    /** The wallet that pays. */
    public RensaWallet payer(String name) {
        return session.names().wallet(name);
    }

    /** The wallet of an asset's issuer. Keys belong to one wallet, so a former issuer may have used the user's key. */
    public RensaWallet issuer(Asset asset) {
        RensaWallet issuer = session.issuer(asset);
        if (key != null) {
            session.rensa()
                    .payments()
                    .sent(Where.asset(asset.symbol()).idempotencyKey(key()))
                    .all()
                    .filter(earlier -> !earlier.walletId().equals(issuer.id())
                            && !earlier.state().isUnpaid())
                    .filter(earlier -> earlier.operations().stream()
                            .map(OperationDetails::kind)
                            .anyMatch(Set.of("issue", "reclaim", "refund", "revoke")::contains))
                    .findFirst()
                    .ifPresent(earlier -> {
                        throw CommandFailure.usage("A former issuer of " + asset.symbol()
                                + " has used this idempotency key for payment " + earlier.id() + ". Nothing was done.");
                    });
        }
        return issuer;
    }

    /** Uses this key unless the user has given one. */
    public void defaultKey(String fallback) {
        key = key == null ? fallback : key;
    }

    /** Sends an order and shows its outcome. Takes a phrase such as {@code cafe pays 1.5 RNS to hanako}. */
    public void perform(PaymentOrder order, String what) {
        Payment payment = send(order);
        session.terminal().result(payment.json());
        tell(payment, what);
    }

    /** Returns the final payment, or with {@code --no-wait} the accepted one. */
    public Payment send(PaymentOrder order) {
        return send(order, key());
    }

    private Payment send(PaymentOrder order, String ofAttempt) {
        PaymentOrder keyed = order.idempotencyKey(ofAttempt);
        Payment payment = guarded(_ -> noWait ? keyed.send() : keyed.sendAndWait(timeout()));
        if (payment.state().isUnpaid()) {
            throw new PaymentFailedException(payment);
        }
        return payment;
    }

    /**
     * All wallets of a test network share the faucet's account, so another one may take the nonce. The keys of further
     * attempts follow from the first, so that a repeated command pays nothing again.
     */
    public Payment sendFromFaucet(PaymentOrder order) {
        for (int attempt = 1; ; attempt++) {
            try {
                return send(order, attempt == 1 ? key() : key() + "-attempt-" + attempt);
            } catch (PaymentFailedException e) {
                if (e.payment().state() != PaymentState.REPLACED || attempt == FAUCET_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    public void tell(Payment payment, String what) {
        Terminal terminal = session.terminal();
        headline(payment.isFinal(), what, payment.isRepeated() ? payment.createdAt() : null);
        if (payment.isFinal()) {
            terminal.say(
                    "  payment " + payment.id() + ", block " + payment.height().orElse(0)
                            + (payment.fee().equals(Coins.ZERO)
                                    ? ""
                                    : ", fee " + Display.amount(session.quantity(payment.fee()))));
        } else {

            terminal.say("  " + terminal.command("payment wait " + payment.id()) + " waits for it.");
        }
    }

    /**
     * Says how far a request is. A repetition begins differently, so that a cashier does not take it for a new sale.
     *
     * @param repeats the time of the earlier request, if this one only repeats it
     */
    public void headline(boolean isFinal, String what, @Nullable Instant repeats) {
        Terminal terminal = session.terminal();
        if (repeats == null) {
            terminal.say((isFinal ? "Final: " : "Accepted, not final yet: ") + what + ".");
        } else {
            terminal.say(repetition(repeats) + " Nothing was paid again.");
            terminal.say("  That request is " + (isFinal ? "final" : "accepted") + ": " + what + ".");
        }
    }

    static String repetition(Instant earlier) {
        ZoneId zone = ZoneId.systemDefault();
        return "Repeated: this idempotency key was first used on " + Display.time(earlier, zone) + " ("
                + Display.zone(zone) + ").";
    }

    /** Runs a call that may pay. If it is interrupted, for example by Ctrl+C, the user learns how to repeat it. */
    public <T> T guarded(Function<ProgressLine, T> call) {
        // The output needs the coin's symbol, and nothing may fail between a payment and its report.
        session.status();
        String advice = "Interrupted. " + howToRepeat(key());
        ProgressLine progress = session.terminal().progress("Waiting for finality");
        Thread farewell = new Thread(() -> {
            progress.close();
            session.terminal().note(advice);
        });
        Runtime.getRuntime().addShutdownHook(farewell);
        try (progress) {
            session.preparesRepetition(false);
            return call.apply(progress);
        } catch (UnknownOutcomeException e) {
            // No earlier run can have used a random key.
            throw isRandom && e.refusal().isPresent() ? e.refusal().orElseThrow() : e;
        } finally {
            Runtime.getRuntime().removeShutdownHook(farewell);
        }
    }

    /** One word for a shell. */
    static String quoted(String text) {
        return text.matches("[\\w.:/-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    static String howToRepeat(String key) {
        return "It may still be carried out: repeat the command with --idempotency-key " + quoted(key)
                + ", and it happens only once.";
    }
}
