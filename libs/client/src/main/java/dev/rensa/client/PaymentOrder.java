package dev.rensa.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.ApprovalPendingException;
import dev.rensa.client.error.NotFinalException;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.RetryPauses;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentApproval;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A payment that is ready to be sent. Nothing happens before {@link #send()} or {@link #sendAndWait()}.
 *
 * <p>An order is immutable, and has a random idempotency key unless you give one. It is paid at most once, however
 * often it is sent. Give a key of your own, such as the number of a sale, to keep that promise across restarts of your
 * program.
 */
@CheckReturnValue
public final class PaymentOrder {

    private static final Pattern TRANSFER = Pattern.compile("/wallets/([^/]+)/transfers");

    private final WalletCalls calls;
    private final HttpCall call;
    private final JsonObject body;
    private final OrderKey key;

    PaymentOrder(WalletCalls calls, HttpCall call, JsonObject body) {
        this(calls, call, body, OrderKey.random());
    }

    private PaymentOrder(WalletCalls calls, HttpCall call, JsonObject body, OrderKey key) {
        this.calls = calls;
        this.call = call.idempotencyKey(key.text);
        this.body = body;
        this.key = key;
    }

    /** A memo of up to 256 bytes. Everybody in the network can read it. */
    public PaymentOrder memo(String memo) {
        return with("memo", memo);
    }

    /**
     * Your own name for the payment, such as an order number, of up to 128 characters. It stays in the wallet service, whose
     * payments, entries and events show it. A repeated order must have the same.
     */
    public PaymentOrder reference(String reference) {
        return with("reference", reference);
    }

    /** One of up to 10 further texts of up to 200 characters, which stay private like the {@link #reference}. */
    public PaymentOrder metadata(String name, String value) {
        return with(
                "metadata",
                body.findObject("metadata").orElse(JsonObject.EMPTY).with(name, Objects.requireNonNull(value, name)));
    }

    /** The index of the paying account. The default is 0. */
    public PaymentOrder account(int index) {
        return with("account", index);
    }

    /** A fee instead of the wallet's choice. */
    public PaymentOrder fee(Coins fee) {
        return with("fee", fee.mon());
    }

    /** The deadline, after which the payment expires. Wait for that state before you pay again. */
    public PaymentOrder validUntil(Instant time) {
        return with("validUntilMillis", time.toEpochMilli());
    }

    /** For coins: the height of the last block that may contain the payment. */
    public PaymentOrder validUntilHeight(long height) {
        return with("validUntil", height);
    }

    /** A key of ASCII characters without spaces that is unique for the paying wallet. */
    public PaymentOrder idempotencyKey(String newKey) {
        return new PaymentOrder(calls, call, body, OrderKey.of(newKey));
    }

    /** The key with which it is sent. */
    public String idempotencyKey() {
        return key.text;
    }

    /**
     * Returns as soon as the wallet has stored the payment. It is not paid yet, and can still fail. A repeated order
     * may show the state of its first answer, and {@link Payment#isRepeated()} tells that it is one.
     *
     * @throws RefusalException if the wallet refuses it
     * @throws WalletUnavailableException if the wallet cannot take it now
     * @throws UnknownOutcomeException if it may have been accepted
     * @throws ApprovalPendingException if it needs a second person; send it again after the approval
     */
    @CanIgnoreReturnValue
    public Payment send() {
        return submit(Duration.ZERO);
    }

    /** Like {@link #sendAndWait(Duration)} with the client's wait time. */
    @CanIgnoreReturnValue
    public Payment sendAndWait() {
        return sendAndWait(calls.waitTime);
    }

    /**
     * Returns only a final payment. It also throws what {@link #send()} throws.
     *
     * @throws PaymentFailedException if it was accepted and has ended unpaid
     * @throws NotFinalException if it is still open after this time
     */
    @CanIgnoreReturnValue
    public Payment sendAndWait(Duration limit) {
        RetryPauses time = new RetryPauses(limit);
        return calls.awaitFinal(submit(WalletCalls.hold(limit)), time);
    }

    private Payment submit(Duration hold) {
        return paymentOf(key.send(() -> calls.http.send(call.body(body).waitFor(hold), WalletCalls::accepted)));
    }

    OrderKey key() {
        return key;
    }

    HttpCall call() {
        return call;
    }

    JsonObject asBatchItem() {
        Matcher route = TRANSFER.matcher(call.target());
        if (!route.matches()) {
            throw new IllegalArgumentException("a batch takes only the orders of pay(…), and not " + call);
        }
        return JsonObject.EMPTY
                .with("walletId", route.group(1))
                .with("idempotencyKey", key.text)
                .with("transfer", body);
    }

    /** Reads the transfer or the approval with which the wallet has answered. */
    Payment paymentOf(JsonObject answer) {
        if (!answer.has("requestedBy")) {
            return new Payment(answer);
        }
        PaymentApproval approval = new PaymentApproval(answer);
        if (approval.state().equals("refused")) {
            RefusalException refusal = new RefusalException(
                    409, "approval-refused", "approval " + approval.id() + " was refused or withdrawn", -1);
            if (!answer.flag("restored")) {
                throw refusal;
            }
            throw new UnknownOutcomeException(
                    "approval " + approval.id() + " was refused after a restore. Look in the ledger whether the"
                            + " original wallet has paid it",
                    key.text,
                    refusal);
        }
        // The wallet answers a repeated order with its approval, also after that has become a payment.
        String id = approval.paymentId().orElseThrow(() -> new ApprovalPendingException(approval));
        try {
            return new Payment(
                    WalletCalls.accepted(new PaymentJournal(calls).get(id).json(), true));
        } catch (RensaException e) {
            throw new UnknownOutcomeException("the approved payment " + id + " could not be read", key.text, e);
        }
    }

    private PaymentOrder with(String field, Object value) {
        return new PaymentOrder(calls, call, body.with(field, value), key);
    }
}
