package dev.rensa.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.SaleFailedException;
import dev.rensa.client.error.SaleNotFinalException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.RetryPauses;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.ShopSale;
import java.time.Duration;

/** An immutable sale that is ready to be sent. Its order number is carried out once, however often it is sent. */
@CheckReturnValue
public final class TillOrder {

    private final TillDesk till;
    private final JsonObject body;

    TillOrder(TillDesk till, JsonObject body) {
        this.till = till;
        this.body = body;
    }

    /** The customer pays with these points. */
    public TillOrder spend(Quantity quantity) {
        return with("quantity", quantity);
    }

    /** The customer gets these points, of the same asset, after the spending is final. */
    public TillOrder earn(Quantity quantity) {
        return with("earnQuantity", quantity);
    }

    /**
     * Returns the present state as soon as the wallet has stored the sale. It may be open, or have failed.
     *
     * @throws RefusalException if the wallet refuses it; the order number stays free
     * @throws WalletUnavailableException if the wallet cannot take it now
     * @throws UnknownOutcomeException if it may have been accepted; send it again
     */
    @CanIgnoreReturnValue
    public ShopSale send() {
        return submit(Duration.ZERO);
    }

    /** Like {@link #sendAndWait(Duration)} with the client's wait time. */
    @CanIgnoreReturnValue
    public ShopSale sendAndWait() {
        return sendAndWait(till.calls.waitTime);
    }

    /**
     * Returns only a final sale. It also waits for the earned points, but a paid sale stands without them: {@link
     * ShopSale#isEarned()} tells.
     * It also throws what {@link #send()} throws.
     *
     * @throws SaleFailedException if it was accepted and has ended unpaid
     * @throws SaleNotFinalException if it is still open after this time, is being cancelled, or the network stands still
     */
    @CanIgnoreReturnValue
    public ShopSale sendAndWait(Duration limit) {
        RetryPauses time = new RetryPauses(limit);
        ShopSale accepted = submit(WalletCalls.hold(limit));
        WalletCalls.Waited<ShopSale> waited = till.await(accepted, time, TillOrder::endsWaiting);
        TillDesk.requireFinal("order " + accepted.order(), waited.last().json(), waited);
        return new ShopSale(waited.last().json().with("repeated", accepted.isRepeated()));
    }

    /** Points that wait for a reason, such as the issuer's limit, can take days. */
    private static boolean endsWaiting(ShopSale sale) {
        return sale.isFinal()
                ? !sale.isEarning() || sale.json().findText("earnReasonCode").isPresent()
                : sale.hasFailed() || sale.isCancelled() || TillDesk.standsStill(sale.json());
    }

    private ShopSale submit(Duration hold) {
        HttpCall call = till.call("POST", "sales").idempotencyKey(body.text("order"));
        return OrderKey.of(body.text("order"))
                .send(() -> till.calls.http.send(call.body(body).waitFor(hold), TillOrder::accepted));
    }

    /** A replica of the previous release answers with the old sale, where this release refuses. */
    private static ShopSale accepted(JsonObject json, boolean repeated) {
        ShopSale sale = new ShopSale(json.with("state", json.text("state")).with("repeated", repeated));
        if (sale.isOfEarlierDay() && !sale.hasFailed()) {
            throw new RefusalException(
                    409,
                    JsonObject.EMPTY
                            .with("code", "order-of-earlier-day")
                            .with("detail", "order " + sale.order() + " is a sale of an earlier day")
                            .with("outcome", "key-used"));
        }
        return sale;
    }

    private TillOrder with(String field, Quantity quantity) {
        if (!body.findText("asset").orElse(quantity.asset()).equals(quantity.asset())) {
            throw new IllegalArgumentException(
                    "a sale has one asset, not " + body.text("asset") + " and " + quantity.asset());
        }
        return new TillOrder(
                till,
                body.with("asset", quantity.asset())
                        .with(field, quantity.value().toPlainString()));
    }
}
