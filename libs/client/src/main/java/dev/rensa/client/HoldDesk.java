package dev.rensa.client;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RefusalReason;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewHold;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.HoldDetails;
import dev.rensa.client.view.Page;
import java.util.Optional;

/**
 * The holds of one wallet. Its orders have the keys, the waiting and the exceptions of every other payment. Only the
 * order of {@link #place} takes a memo, of up to 64 bytes, and none takes {@code validUntil}. Threads may share it.
 *
 * <pre>{@code
 * NewHold deposit = NewHold.of(Coins.of(3), hotel.address()).lasting(Duration.ofDays(2));
 * String id = guest.holds().place(deposit).sendAndWait().hold().orElseThrow().id();
 * hotel.holds().take(id, Coins.of("2.4")).sendAndWait();
 * }</pre>
 */
@CheckReturnValue
public final class HoldDesk {

    private final WalletCalls calls;
    private final String wallet;

    HoldDesk(WalletCalls calls, String wallet) {
        this.calls = calls;
        this.wallet = wallet;
    }

    /** Reserves an amount, or offers an exchange. The wallet service releases the hold after its deadline. */
    public PaymentOrder place(NewHold hold) {
        return new PaymentOrder(calls, HttpCall.of("POST", "wallets", wallet, "holds"), hold.json());
    }

    /** Takes coins from a hold, once, and the rest returns. The wallet refuses it for an asset, and for an offer. */
    public PaymentOrder take(String holdId, Coins coins) {
        return end(holdId, "take", JsonObject.EMPTY.with("coins", coins.toString()));
    }

    /** The same for an asset. The wallet refuses it if the hold has something else, or a price. */
    public PaymentOrder take(String holdId, Quantity quantity) {
        return end(
                holdId,
                "take",
                JsonObject.EMPTY
                        .with("asset", quantity.asset())
                        .with("quantity", quantity.value().toPlainString()));
    }

    /** Takes whatever the hold has. The wallet refuses it for an offer. */
    public PaymentOrder takeAll(String holdId) {
        return end(holdId, "take", JsonObject.EMPTY);
    }

    /** Takes everything, and <b>pays the price</b> if the hold has one. The payer chooses the terms, so read them first. */
    public PaymentOrder accept(String holdId) {
        return end(holdId, "accept", JsonObject.EMPTY);
    }

    /** Returns a hold to its payer, or declines an offer. The payee may at any time, and anybody after the deadline. */
    public PaymentOrder release(String holdId) {
        return end(holdId, "release", JsonObject.EMPTY);
    }

    /** A hold whose payer or payee is an account of the wallet; empty once it is taken or released. */
    public Optional<HoldDetails> find(String holdId) {
        try {
            return Optional.of(new HoldDetails(calls.http.json(HttpCall.get("wallets", wallet, "holds", holdId))));
        } catch (RefusalException e) {
            if (e.reason() == RefusalReason.UNKNOWN_HOLD) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The open holds that account 0 has placed. The conditions are an asset, an account and a counterparty. */
    public Page<HoldDetails> outgoing(Where where) {
        return list("outgoing", where);
    }

    /** The open holds that wait for account 0, with the same conditions. Anybody can add one. */
    public Page<HoldDetails> incoming(Where where) {
        return list("incoming", where);
    }

    /** This list covers everything by default, and names its cursor differently from the lists of payments. */
    private Page<HoldDetails> list(String direction, Where where) {
        JsonObject given = where.parameters();
        String asset = given.findText("asset").orElse("coins");
        JsonObject query = given.with("direction", direction)
                .with("asset", asset.equals("all") ? null : asset)
                .with("before", null)
                .with(
                        "after",
                        given.find("before").or(() -> given.find("after")).orElse(null));
        return calls.page(HttpCall.get("wallets", wallet, "holds"), query, "after", "holds", HoldDetails::new);
    }

    private PaymentOrder end(String holdId, String action, JsonObject body) {
        return new PaymentOrder(calls, HttpCall.of("POST", "wallets", wallet, "holds", holdId, action), body);
    }
}
