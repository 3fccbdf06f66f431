package dev.rensa.client.request;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;
import java.util.Objects;

/**
 * One step of a request that succeeds as a whole or not at all. Accounts are addresses, and assets are symbols or ids.
 * The wallet spends the lots that expire first.
 *
 * @param json its part of the request
 */
@CheckReturnValue
public record Operation(JsonObject json) {

    /** Creates an asset whose issuer is the sender. It costs a fee of one coin. */
    public static Operation define(NewAsset asset) {
        return new Operation(asset.toOperation());
    }

    /** Creates an amount with the asset's default validity. Only the issuer may. */
    public static Operation issue(Quantity quantity, String recipient) {
        return move("issue", quantity, recipient);
    }

    /** Creates an amount that can be spent up to an expiry date.  */
    public static Operation issue(Quantity quantity, String recipient, LocalDate lastDay) {
        return issue(quantity, recipient).with("lastDay", lastDay.toString());
    }

    /** Creates an amount that never expires, whatever the asset's default validity is. */
    public static Operation issueForever(Quantity quantity, String recipient) {
        return issue(quantity, recipient).with("lastDay", "never");
    }

    /** Passes an amount on with its expiry dates. The asset must be transferable. */
    public static Operation transfer(Quantity quantity, String recipient) {
        return move("transfer", quantity, recipient);
    }

    /** Spends an amount at a shop. The amount is destroyed, and the asset's statement credits the shop. */
    public static Operation redeem(Quantity quantity, String shop) {
        return move("redeem", quantity, shop);
    }

    /** Makes an account a member. Only the issuer may. */
    public static Operation admit(String asset, String holder) {
        return of("admit", asset).with("holder", holder);
    }

    /** Keeps an account from spending and receiving a controllable asset. Only the issuer may. */
    public static Operation freeze(String asset, String holder) {
        return of("freeze", asset).with("holder", holder);
    }

    /** Ends a freeze. */
    public static Operation unfreeze(String asset, String holder) {
        return of("unfreeze", asset).with("holder", holder);
    }

    /** Moves an amount of a controllable asset from a holder to another account. Only the issuer may. */
    public static Operation reclaim(Quantity quantity, String holder, String recipient) {
        return move("reclaim", quantity, recipient).with("holder", holder);
    }

    /** Moves everything that a holder has of a controllable asset, for example to a new card. */
    public static Operation reclaimAll(String asset, String holder, String recipient) {
        return of("reclaim", asset).with("holder", holder).with("recipient", recipient);
    }

    /**
     * Undoes a whole redemption. Its payer gets the amount back with its expiry dates, and the shop is no longer owed
     * it. What has expired meanwhile is valid until the end of today. Only the issuer may, and it needs rules 3.
     *
     * @param sale the id of the redemption's transaction
     */
    public static Operation refund(String asset, String sale) {
        return of("refund", asset).with("sale", sale);
    }

    /** Undoes a part of a redemption. The wallet refuses refunds that together exceed it. */
    public static Operation refund(Quantity quantity, String sale) {
        return refund(quantity.asset(), sale).with("quantity", quantity.value().toPlainString());
    }

    /** Undoes an issue of a controllable asset: destroys an amount with this expiry date. It needs rules 3. */
    public static Operation revoke(Quantity quantity, String holder, LocalDate lastDay) {
        return revokeForever(quantity, holder).with("lastDay", lastDay.toString());
    }

    /** The same for an amount that never expires. */
    public static Operation revokeForever(Quantity quantity, String holder) {
        return of("revoke", quantity.asset())
                .with("quantity", quantity.value().toPlainString())
                .with("holder", holder)
                .with("lastDay", "never");
    }

    /**
     * Names the guardian, who can hand the asset over if the issuer's key is stolen. The issuer names the first one.
     * Afterwards only the guardian may. It needs rules 3.
     */
    public static Operation appoint(String asset, String guardian) {
        return of("appoint", asset).with("recipient", guardian);
    }

    /** Names a new issuer. The present one loses all rights. Only the issuer and the guardian may. */
    public static Operation handOver(String asset, String issuer) {
        return of("hand-over", asset).with("recipient", issuer);
    }

    /** States the totals at the end of a past day. The wallet fills them in, and the validators check them. */
    public static Operation certify(String asset, LocalDate day) {
        return of("certify", asset).with("day", day.toString());
    }

    /** A memo instead of the request's. Everybody in the network can read it. */
    public Operation memo(String memo) {
        return with("memo", memo);
    }

    /**
     * For a transfer, redemption or reclaim that a joint account proposes: spends only the lot with this expiry date. A
     * proposal with a later nonce can name a lot that an earlier proposal issues. A wallet service refuses it.
     */
    public Operation lot(LocalDate lastDay) {
        return with("lastDay", lastDay.toString());
    }

    /** The same for the lot that never expires. */
    public Operation lotForever() {
        return with("lastDay", "never");
    }

    /** For a refund: who gets the amount instead of the payer, for example after a lost key. */
    public Operation recipient(String address) {
        return with("recipient", address);
    }

    private static Operation of(String kind, String asset) {
        return new Operation(JsonObject.EMPTY).with("kind", kind).with("asset", asset);
    }

    private static Operation move(String kind, Quantity quantity, String recipient) {
        return of(kind, quantity.asset())
                .with("quantity", quantity.value().toPlainString())
                .with("recipient", recipient);
    }

    private Operation with(String field, String value) {
        return new Operation(json.with(field, Objects.requireNonNull(value, field)));
    }
}
