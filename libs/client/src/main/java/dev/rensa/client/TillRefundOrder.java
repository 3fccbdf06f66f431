package dev.rensa.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.error.SaleFailedException;
import dev.rensa.client.error.SaleNotFinalException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.RetryPauses;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.ShopRefund;
import dev.rensa.client.view.ShopSale;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** An immutable refund that is ready to be sent. It is carried out once, however often it is sent. */
@CheckReturnValue
public final class TillRefundOrder {

    private final TillDesk till;
    private final String order;
    private final @Nullable Quantity part;
    private final String key;

    TillRefundOrder(TillDesk till, String order, @Nullable Quantity part, String key) {
        this.till = till;
        this.order = order;
        this.part = part;
        this.key = key;
    }

    /**
     * Returns only this much, and takes back the same share of the earned points.
     *
     * @param idempotencyKey tells a repetition from a second part of the same size, such as the number of a return
     */
    public TillRefundOrder part(Quantity quantity, String idempotencyKey) {
        return new TillRefundOrder(till, order, quantity, idempotencyKey);
    }

    /** Returns the present state as soon as the wallet has stored the refund. It fails like {@link TillOrder#send()}. */
    @CanIgnoreReturnValue
    public ShopRefund send() {
        return submit(Duration.ZERO);
    }

    /** Like {@link #sendAndWait(Duration)} with the client's wait time. */
    @CanIgnoreReturnValue
    public ShopRefund sendAndWait() {
        return sendAndWait(till.calls.waitTime);
    }

    /**
     * Returns only a final refund.
     *
     * @throws SaleFailedException if it was accepted and has returned nothing
     * @throws SaleNotFinalException if it is still open after this time, or the network stands still
     */
    @CanIgnoreReturnValue
    public ShopRefund sendAndWait(Duration limit) {
        RetryPauses time = new RetryPauses(limit);
        ShopRefund accepted = submit(WalletCalls.hold(limit));
        WalletCalls.Waited<ShopSale> waited = till.await(accepted.sale(), time, sale -> {
            ShopRefund now = within(sale, accepted);
            return now.isFinal()
                    || now.hasFailed()
                    || TillDesk.standsStill(now.json().object("refund"));
        });
        ShopRefund refund = within(waited.last(), accepted);
        TillDesk.requireFinal("the refund of order " + order, refund.json().object("refund"), waited);
        return refund;
    }

    /** The state of a refund in a newer reading of its sale. */
    private static ShopRefund within(ShopSale sale, ShopRefund accepted) {
        return sale.refunds().stream()
                .filter(refund -> refund.id().equals(accepted.id()))
                .findFirst()
                .map(refund -> new ShopRefund(refund.json().with("repeated", accepted.isRepeated())))
                .orElse(accepted);
    }

    private ShopRefund submit(Duration hold) {
        JsonObject body = part == null
                ? JsonObject.EMPTY
                : JsonObject.EMPTY.with("quantity", part.value().toPlainString());
        HttpCall call =
                till.call("POST", "sales", order, "refunds").idempotencyKey(key).body(body);
        if (part != null) {
            requireAssetOfSale(part);
        }
        return OrderKey.of(key)
                .send(() -> till.calls.http.send(
                        call.waitFor(hold),
                        (json, repeated) -> new ShopRefund(
                                json.with("refund", json.object("refund")).with("repeated", repeated))));
    }

    /** The request has only a number, which the wallet reads in the sale's asset. */
    private void requireAssetOfSale(Quantity quantity) {
        JsonObject sale;
        try {
            sale = till.get(order, Duration.ZERO).json();
        } catch (RefusalException refusal) {
            if (refusal.reason() == RefusalReason.UNKNOWN_ORDER) {
                // The refusal of the refund itself says whether the wallet may have lost the sale.
                return;
            }
            throw new UnknownOutcomeException(refusal, key);
        }
        if (!quantity.asset().equals(sale.text("symbol")) && !quantity.asset().equals(sale.text("asset"))) {
            throw new IllegalArgumentException(
                    "order " + order + " was paid in " + sale.text("symbol") + ", not in " + quantity.asset());
        }
    }
}
