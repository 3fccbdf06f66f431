package dev.rensa.client;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.error.SaleFailedException;
import dev.rensa.client.error.SaleNotFinalException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.RetryPauses;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.CardHolding;
import dev.rensa.client.view.Page;
import dev.rensa.client.view.ShopDay;
import dev.rensa.client.view.ShopSale;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The sales of one shop.
 *
 * <pre>{@code
 * TillDesk till = rensa.till();
 * till.sale("4712", card).spend(Quantity.of(120, "POINT")).earn(Quantity.of(5, "POINT")).sendAndWait();
 * till.refund("4712").sendAndWait();
 * }</pre>
 */
public final class TillDesk {

    final WalletCalls calls;

    /** Null for the shop of a till's key. */
    private final @Nullable String shop;

    TillDesk(WalletCalls calls, @Nullable String shop) {
        this.calls = calls;
        this.shop = shop;
    }

    /** What a presented card has of an asset. */
    public CardHolding balance(String card, String asset) {
        JsonObject body = JsonObject.EMPTY.with("card", card).with("asset", asset);
        try {
            return calls.http.send(
                    HttpCall.of("POST", "cards", "balance").body(body).repeatable(),
                    json -> json.list("balances", CardHolding::new).stream()
                            .findFirst()
                            .orElseThrow(() -> new IllegalArgumentException("the answer has no balance")));
        } catch (UnknownOutcomeException e) {
            // The call changes nothing. It is a POST only to keep the code out of logs.
            throw new WalletUnavailableException("the balance of the card could not be read", "", e.getCause());
        }
    }

    /**
     * Starts a sale, to which {@link TillOrder#spend} and {@link TillOrder#earn} add amounts.
     *
     * @param order the shop's own number of the sale. Each is carried out once. Everybody in the network can read it
     * @param card the code of the presented card, as it was scanned or typed
     */
    @CheckReturnValue
    public TillOrder sale(String order, String card) {
        return new TillOrder(this, JsonObject.EMPTY.with("order", order).with("card", card));
    }

    /**
     * Undoes all that is left of a sale: it returns the spent points, and takes back the earned ones. A refusal with
     * {@link RefusalReason#UNKNOWN_ORDER} cancels a sale that is still on its way.
     */
    @CheckReturnValue
    public TillRefundOrder refund(String order) {
        return new TillRefundOrder(this, order, null, UUID.randomUUID().toString());
    }

    /** The sale with this order number, if there is one. */
    public Optional<ShopSale> find(String order) {
        try {
            return Optional.of(get(order, Duration.ZERO));
        } catch (RefusalException e) {
            if (e.reason() == RefusalReason.UNKNOWN_ORDER) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The receipt of a final sale, as JSON. {@code ReceiptVerifier} checks it without trusting the wallet service. */
    public String receipt(String order) {
        return new String(calls.http.bytes(call("GET", "sales", order, "receipt")), StandardCharsets.UTF_8);
    }

    /**
     * The sales and the totals of one of an asset's days.
     *
     * @param asset null for the only asset of a till's key
     * @param day null for today
     */
    public ShopDay day(@Nullable String asset, @Nullable LocalDate day) {
        return day(asset, day, 0);
    }

    /**
     * The same for a day that begins at a later hour, such as the night of a bar.
     *
     * @param day on which the 24 hours begin; null for those that contain the present
     * @param beginsHour from 0 to 23, in the asset's offset from UTC
     */
    public ShopDay day(@Nullable String asset, @Nullable LocalDate day, int beginsHour) {
        HttpCall call = call("GET", "sales").query("asset", asset).query("dayBegins", beginsHour);
        JsonObject first = calls.http.json(call.query("day", day));
        // Later pages name the day, because it may end meanwhile.
        JsonObject query = JsonObject.EMPTY.with("day", first.text("day"));
        return new ShopDay(new Page<>(
                first,
                first.list("sales", ShopSale::new),
                next -> calls.page(call, query.with("before", next), "before", "sales", ShopSale::new)));
    }

    HttpCall call(String method, String... path) {
        return HttpCall.of(method, path).query("shop", shop);
    }

    ShopSale get(String order, Duration hold) {
        return new ShopSale(calls.http.json(call("GET", "sales", order).waitFor(hold)));
    }

    /** Reads a sale again until something in it has ended, or the time is over. */
    WalletCalls.Waited<ShopSale> await(ShopSale accepted, RetryPauses time, Predicate<ShopSale> ended) {
        return WalletCalls.await(accepted, time, ended, hold -> get(accepted.order(), hold));
    }

    /** Whether a sale or a refund waits for a network that makes no blocks. */
    static boolean standsStill(JsonObject outcome) {
        return outcome.findText("reasonCode").equals(Optional.of("standstill"));
    }

    /** Throws unless a sale or a refund is final. Both have the same fields for their state. */
    static void requireFinal(String what, JsonObject outcome, WalletCalls.Waited<ShopSale> waited) {
        String state = outcome.text("state");
        if (state.equals("failed")) {
            throw new SaleFailedException(what, outcome);
        }
        if (!state.equals("final")) {
            throw new SaleNotFinalException(what, waited.last(), waited.failure());
        }
    }
}
