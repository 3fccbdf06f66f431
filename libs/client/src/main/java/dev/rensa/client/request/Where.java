package dev.rensa.client.request;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.PaymentState;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Objects;

/**
 * Selects what a list, a balance or a statement covers. All conditions must hold. The wallet refuses a condition that
 * does not apply to the call, and never ignores it.
 *
 * <pre>{@code wallet.sent(Where.any().reference("order-4711"))}</pre>
 *
 * @param parameters the query parameters
 */
@CheckReturnValue
public record Where(JsonObject parameters) {

    /** Lists: payments of coins and of all assets. */
    public static Where any() {
        return asset("all");
    }

    /** Coins only. */
    public static Where coins() {
        return new Where(JsonObject.EMPTY);
    }

    /** One asset, by its symbol or id. */
    public static Where asset(String asset) {
        return coins().with("asset", asset);
    }

    /** With exactly this memo. An order number also finds its refunds. */
    public Where memo(String memo) {
        return with("memo", memo);
    }

    /** Sent with this idempotency key. {@code KeyedRequest.in(page)} has the approvals, sales and refunds with it. */
    public Where idempotencyKey(String key) {
        return with("idempotencyKey", key);
    }

    /** Sent payments and entries with exactly this reference. */
    public Where reference(String reference) {
        return with("reference", reference).withoutDefault();
    }

    /** Sent payments that have this text as their id, their idempotency key, their reference or their transaction. */
    public Where search(String text) {
        return with("search", text).withoutDefault();
    }

    /** In this state. */
    public Where state(PaymentState state) {
        return with("state", state.code());
    }

    /**
     * Sent payments that were final before the ledger was restored, and are not paid again: those that wait, and those
     * that have ended with the reason {@code payment-lost}. It replaces a {@link #state}.
     */
    public Where lost() {
        return with("state", "lost");
    }

    /** Sent payments that can still be paid. It replaces a {@link #state}. */
    public Where open() {
        return with("state", "open");
    }

    /** Sent payments that have failed, expired or been replaced. It replaces a {@link #state}. */
    public Where unpaid() {
        return with("state", "unpaid");
    }

    /** Sent to this address, or received from it. */
    public Where counterparty(String address) {
        return with("counterparty", address);
    }

    /** Entries of this kind, such as {@code fee} or {@code take}. */
    public Where kind(String kind) {
        return with("kind", kind);
    }

    /** Of the account with this index. */
    public Where account(int index) {
        return with("account", index);
    }

    /** From the beginning of the first day to the end of the last. */
    public Where days(LocalDate first, LocalDate last, ZoneId zone) {
        return with("from", first.toString()).with("to", last.toString()).zone(zone);
    }

    /** In this month. */
    public Where month(YearMonth month, ZoneId zone) {
        return days(month.atDay(1), month.atEndOfMonth(), zone);
    }

    /** At or after this time. */
    public Where from(Instant time) {
        return with("from", time.toString());
    }

    /** Before this time. */
    public Where before(Instant time) {
        return with("to", time.toString());
    }

    /** The zone in which days begin and in which a table writes its times. */
    public Where zone(ZoneId zone) {
        return with("zone", zone.getId());
    }

    /** Sent payments without the lines of payouts. */
    public Where withoutPayouts() {
        return with("payouts", false);
    }

    /** How many items a page has at most, up to 1,000. */
    public Where pageSize(int size) {
        return with("limit", size);
    }

    /** Continues a list at the cursor of an earlier page. */
    public Where cursor(String cursor) {
        return with("before", cursor);
    }

    /** Any parameter of the HTTP API. */
    public Where with(String parameter, Object value) {
        return new Where(parameters.with(parameter, Objects.requireNonNull(value, parameter)));
    }

    /** A list with a reference or a search covers all assets unless it names the coins. */
    private Where withoutDefault() {
        return parameters.has("asset") ? this : with("asset", "coins");
    }
}
