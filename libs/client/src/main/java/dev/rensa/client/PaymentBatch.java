package dev.rensa.client;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.WalletConnection;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Payment;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Sends the payments of any wallets in one request. */
final class PaymentBatch {

    private final List<PaymentOrder> orders;
    private final HttpCall call;

    /** For each order, whether it may have been sent before this batch. */
    private final List<Boolean> mayRepeat;

    private record Answer(List<JsonObject> results, boolean mayHaveArrived) {}

    private PaymentBatch(List<PaymentOrder> orders, Duration hold) {
        List<JsonObject> items = orders.stream().map(PaymentOrder::asBatchItem).toList();
        this.orders = orders;
        this.call = HttpCall.of("POST", "transfers", "batch")
                .body(JsonObject.EMPTY.with("transfers", items))
                .repeatable()
                .waitFor(hold);
        this.mayRepeat = orders.stream().map(order -> order.key().use()).toList();
    }

    /** Returns a result for each order, as the wallet has answered after at most this time. */
    static List<PaymentResult> send(WalletCalls calls, List<PaymentOrder> orders, Duration hold) {
        if (orders.isEmpty()) {
            return List.of();
        }
        PaymentBatch batch = new PaymentBatch(orders, hold);
        Answer answer = batch.ask(calls.http);
        return IntStream.range(0, orders.size())
                .mapToObj(at -> PaymentResult.of(orders.get(at), () -> batch.payment(at, answer)))
                .toList();
    }

    private Answer ask(WalletConnection http) {
        try {
            return http.sendBatch(call, (json, mayHaveArrived) -> {
                List<JsonObject> results = json.list("results", each -> each);
                if (results.size() != orders.size()) {
                    throw new IllegalArgumentException("the answer lacks results");
                }
                return new Answer(results, mayHaveArrived);
            });
        } catch (UnknownOutcomeException e) {
            throw new UnknownOutcomeException(
                    "a batch has failed, so send all its orders again. This is about the first one",
                    orders.get(0).idempotencyKey(),
                    e);
        } catch (RefusalException refusal) {
            int repeated = mayRepeat.indexOf(true);
            throw repeated < 0 ? refusal : orders.get(repeated).key().meaningOf(refusal, true);
        }
    }

    private Payment payment(int at, Answer answer) {
        PaymentOrder order = orders.get(at);
        JsonObject result = answer.results().get(at);
        if (!result.has("problem")) {
            JsonObject accepted = result.object(result.has("approval") ? "approval" : "transfer");
            // The wallet may have replayed this client's own attempt.
            return order.paymentOf(WalletCalls.accepted(accepted, result.flag("replayed") && !answer.mayHaveArrived()));
        }
        RensaException failure = WalletConnection.failureOf(
                order.call(), result.integer("status"), result.object("problem"), answer.mayHaveArrived());
        throw failure instanceof RefusalException refusal ? order.key().meaningOf(refusal, mayRepeat.get(at)) : failure;
    }
}
