package dev.rensa.client;

import dev.rensa.client.error.NotFinalException;
import dev.rensa.client.error.PaymentFailedException;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.RetryPauses;
import dev.rensa.client.http.WalletConnection;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PayoutSummary;
import dev.rensa.client.view.Received;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the public classes share: the connection, paging, and waiting for finality. */
final class WalletCalls {

    /** How long the wallet holds one request. Proxies end much longer ones. */
    private static final Duration LONGEST_HOLD = Duration.ofSeconds(10);

    final WalletConnection http;
    final Duration waitTime;

    WalletCalls(WalletConnection http, Duration waitTime) {
        this.http = http;
        this.waitTime = waitTime;
    }

    /**
     * The first page of a list.
     *
     * @param cursor the parameter that takes {@code next}
     * @param field the field with the items
     */
    <T> Page<T> page(HttpCall call, JsonObject query, String cursor, String field, Function<JsonObject, T> view) {
        return page(call, query, cursor, json -> json.list(field, view));
    }

    <T> Page<T> page(HttpCall call, JsonObject query, String cursor, Function<JsonObject, List<T>> items) {
        JsonObject json = http.json(call.query(query));
        return new Page<>(json, items.apply(json), next -> page(call, query.with(cursor, next), cursor, items));
    }

    Page<Payment> sent(HttpCall call, Where where) {
        return page(call, where.parameters(), "before", "transfers", Payment::new);
    }

    Page<Received> received(HttpCall call, Where where) {
        return page(call, where.parameters(), "before", "received", Received::new);
    }

    /**
     * Marks the answer to a repeated order.
     *
     * @throws IllegalArgumentException if it has no id
     */
    static JsonObject accepted(JsonObject answer, boolean repeated) {
        return answer.with("id", answer.text("id")).with("repeated", repeated ? true : null);
    }

    static Duration hold(Duration left) {
        Duration rounded = left.compareTo(LONGEST_HOLD) < 0 ? left.plusMillis(500) : LONGEST_HOLD;
        return Duration.ofSeconds(rounded.toSeconds());
    }

    /** Asks the wallet to refuse a new name that looks like an existing one. */
    static HttpCall withDistinctName(HttpCall call) {
        return call.header("Prefer", "names=distinct");
    }

    Payment awaitFinal(Payment accepted, RetryPauses time) {
        Waited<Payment> waited = await(
                accepted,
                time,
                payment -> payment.state().hasEnded(),
                hold -> new Payment(
                        http.json(HttpCall.get("transfers", accepted.id()).waitFor(hold))
                                .with("repeated", accepted.isRepeated() ? true : null)));
        Payment payment = waited.last();
        if (payment.state().isUnpaid()) {
            throw new PaymentFailedException(payment);
        }
        if (!payment.isFinal()) {
            throw new NotFinalException(payment, waited.failure());
        }
        return payment;
    }

    PayoutSummary awaitFinal(PayoutSummary accepted, RetryPauses time, Consumer<PayoutSummary> progress) {
        try {
            progress.accept(accepted);
        } catch (RuntimeException e) {
            return requireFinal(new Waited<>(accepted, e));
        }
        Waited<PayoutSummary> waited = await(accepted, time, payout -> payout.openLines() == 0, hold -> {
            // Short holds let the caller show progress.
            PayoutSummary now =
                    payout(accepted.walletId(), accepted.id(), Collections.min(List.of(hold, Duration.ofSeconds(1))));
            PayoutSummary payout = new PayoutSummary(now.json().with("repeated", accepted.isRepeated() ? true : null));
            progress.accept(payout);
            return payout;
        });
        return requireFinal(waited);
    }

    private static PayoutSummary requireFinal(Waited<PayoutSummary> waited) {
        if (waited.last().finalLines() < waited.last().lines()) {
            throw new PayoutIncompleteException(waited.last(), waited.failure());
        }
        return waited.last();
    }

    PayoutSummary payout(String wallet, String id, Duration hold) {
        HttpCall call = HttpCall.get("wallets", wallet, "payouts", id).query("limit", 1);
        return new PayoutSummary(http.json(call.waitFor(hold)).object("payout"));
    }

    record Waited<T>(T last, @Nullable RuntimeException failure) {}

    /** The request was accepted, so a failure to read it must not reach the caller as "nothing happened". */
    static <T> Waited<T> await(T accepted, RetryPauses time, Predicate<T> ended, Function<Duration, T> read) {
        Waited<T> waited = new Waited<>(accepted, null);
        while (!ended.test(waited.last()) && !time.left().isZero()) {
            long startNanos = System.nanoTime();
            try {
                waited = new Waited<>(read.apply(hold(time.left())), null);
            } catch (WalletUnavailableException e) {
                waited = new Waited<>(waited.last(), e);
            } catch (RuntimeException e) {
                return new Waited<>(waited.last(), e);
            }
            // A wallet may ignore the preference, and must not be asked without a pause then.
            boolean held = waited.failure() == null && System.nanoTime() - startNanos > 900_000_000L;
            Duration asked = waited.failure() instanceof WalletUnavailableException e ? e.retryAfter() : Duration.ZERO;
            if (!ended.test(waited.last()) && !held && !time.pause(asked)) {
                break;
            }
        }
        return waited;
    }
}
