package dev.rensa.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.CheckReturnValue;
import dev.rensa.client.error.PayoutIncompleteException;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.http.RetryPauses;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.client.view.PayoutSummary;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Up to 10,000 payments from one account. The wallet checks all lines before it accepts any. Like a {@link
 * PaymentOrder} it is immutable, does nothing before it is sent, and is paid at most once.
 */
@CheckReturnValue
public final class PayoutOrder {

    private static final String WORKBOOK = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    private final WalletCalls calls;

    /** Puts the options into the body of JSON, or into the parameters of a table. */
    private final Function<JsonObject, HttpCall> request;

    private final JsonObject options;
    private final OrderKey key;

    private PayoutOrder(WalletCalls calls, Function<JsonObject, HttpCall> request, JsonObject options, OrderKey key) {
        this.calls = calls;
        this.request = request;
        this.options = options;
        this.key = key;
    }

    static PayoutOrder ofLines(WalletCalls calls, HttpCall call, List<PayoutEntry> lines) {
        List<Optional<String>> assets =
                lines.stream().map(PayoutEntry::asset).distinct().toList();
        if (assets.size() != 1) {
            throw new IllegalArgumentException("a payout needs lines, and all must be of the coin or of one asset");
        }
        String asset = assets.get(0).orElse(null);
        List<JsonObject> json = lines.stream().map(PayoutEntry::json).toList();
        Function<JsonObject, HttpCall> request = options -> {
            if (!Objects.equals(asset, options.findText("asset").orElse(null))) {
                throw new IllegalArgumentException("the lines of this payout are not of " + options.text("asset"));
            }
            return call.body(options.with("lines", json));
        };
        return new PayoutOrder(calls, request, JsonObject.EMPTY.with("asset", asset), OrderKey.random());
    }

    static PayoutOrder ofTable(WalletCalls calls, HttpCall call, byte[] table, String mediaType) {
        return new PayoutOrder(calls, call.body(table, mediaType)::query, JsonObject.EMPTY, OrderKey.random());
    }

    static String mediaType(Path table) {
        return table.toString().toLowerCase(Locale.ROOT).endsWith(".xlsx") ? WORKBOOK : "text/csv";
    }

    /** The asset of a table. Without it, a table pays coins. */
    public PayoutOrder asset(String asset) {
        return with("asset", asset);
    }

    /** Issues the amounts with the asset's default validity, instead of passing on what the account holds. */
    public PayoutOrder issuing() {
        return with("kind", "issue");
    }

    /** Issues the amounts with this expiry date. */
    public PayoutOrder issuing(LocalDate lastDay) {
        return issuing().with("lastDay", lastDay.toString());
    }

    /** Issues amounts that never expire. */
    public PayoutOrder issuingForever() {
        return issuing().with("lastDay", "never");
    }

    /** The index of the paying account. The default is 0. */
    public PayoutOrder account(int index) {
        return with("account", index);
    }

    /** A key of ASCII characters without spaces that is unique for the paying wallet. */
    public PayoutOrder idempotencyKey(String newKey) {
        return new PayoutOrder(calls, request, options, OrderKey.of(newKey));
    }

    /** The key with which it is sent. */
    public String idempotencyKey() {
        return key.text;
    }

    /**
     * Returns as soon as the wallet has stored the payout.
     *
     * @throws RefusalException if the wallet refuses it, for example because of wrong lines
     * @throws WalletUnavailableException if the wallet cannot take it now
     * @throws UnknownOutcomeException if it may have been accepted
     */
    @CanIgnoreReturnValue
    public PayoutSummary send() {
        return key.send(() -> calls.http.send(
                request.apply(options).idempotencyKey(key.text),
                (json, repeated) -> new PayoutSummary(WalletCalls.accepted(json, repeated))));
    }

    /** Like {@link #sendAndWait(Duration, Consumer)} with the client's wait time. */
    @CanIgnoreReturnValue
    public PayoutSummary sendAndWait() {
        return sendAndWait(calls.waitTime, payout -> {});
    }

    /**
     * Returns only when every line is final. It also throws what {@link #send()} throws.
     *
     * @param progress is called about once a second
     * @throws PayoutIncompleteException if a line has ended unpaid, or is still open after this time
     */
    @CanIgnoreReturnValue
    public PayoutSummary sendAndWait(Duration limit, Consumer<PayoutSummary> progress) {
        Objects.requireNonNull(limit, "limit");
        Objects.requireNonNull(progress, "progress");
        return calls.awaitFinal(send(), new RetryPauses(limit), progress);
    }

    private PayoutOrder with(String option, Object value) {
        return new PayoutOrder(calls, request, options.with(option, Objects.requireNonNull(value, option)), key);
    }
}
