package dev.rensa.client;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.Payment;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Sends the payments of any wallets in one request. */
final class PaymentBatch {

    private static final int SERVER_ERROR = 500;

    private PaymentBatch() {}

    /** Returns a result for each order, as the wallet has answered after at most this time. */
    static List<PaymentResult> send(WalletCalls calls, List<PaymentOrder> orders, Duration hold) {
        if (orders.isEmpty()) {
            return List.of();
        }
        List<JsonObject> items = orders.stream().map(PaymentOrder::asBatchItem).toList();
        HttpCall call = HttpCall.of("POST", "transfers", "batch")
                .body(JsonObject.EMPTY.with("transfers", items))
                .repeatable()
                .waitFor(hold);
        List<JsonObject> results = OrderKey.sendAll(
                orders.stream().map(PaymentOrder::key).toList(),
                () -> calls.http.send(call, (answer, repeated) -> results(answer, repeated, orders.size())));
        return IntStream.range(0, orders.size())
                .mapToObj(at -> PaymentResult.of(orders.get(at), () -> payment(orders.get(at), results.get(at))))
                .toList();
    }

    /** A replay counts only if the batch was not sent twice by this call. */
    private static List<JsonObject> results(JsonObject answer, boolean repeated, int count) {
        List<JsonObject> results =
                answer.list("results", each -> each.with("replayed", repeated && each.flag("replayed")));
        if (results.size() != count) {
            throw new IllegalArgumentException("the answer lacks results");
        }
        return results;
    }

    /** An earlier attempt of this call may have been accepted, so a refusal counts only if it is certain. */
    private static Payment payment(PaymentOrder order, JsonObject result) {
        if (!result.has("problem")) {
            JsonObject answer = result.object(result.has("approval") ? "approval" : "transfer");
            return order.paymentOf(WalletCalls.accepted(answer, result.flag("replayed")));
        }
        RefusalException refusal = new RefusalException(result.integer("status"), result.object("problem"));
        if (refusal.status() >= SERVER_ERROR) {
            throw new UnknownOutcomeException(String.valueOf(refusal.getMessage()), order.idempotencyKey(), null);
        }
        throw refusal.isCertain() ? refusal : new UnknownOutcomeException(refusal, order.idempotencyKey());
    }
}
