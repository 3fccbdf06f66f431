package dev.rensa.client.receipt;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Totals;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a valid receipt proves. Check that sender, recipient and amount are the ones that you expect, and accept each
 * transaction id once.
 *
 * @param json all proven fields
 */
public record ProvenPayment(JsonObject json) {

    /**
     * The certified statement of an asset. It proves the ledger's figures, not the money behind them.
     *
     * @param opening the totals when the first day begins
     * @param closing the totals at the end of the last day
     */
    public record Period(String assetId, LocalDate first, LocalDate last, Totals opening, Totals closing) {

        /** What was issued in the period, less what was revoked in it. It can be negative. */
        public Quantity issued() {
            return closing.issued().minus(opening.issued());
        }

        /** What was redeemed in the period, less what was refunded in it. It can be negative. */
        public Quantity redeemed() {
            return closing.redeemed().minus(opening.redeemed());
        }

        /** What expired in the period. */
        public Quantity expired() {
            return closing.expired().minus(opening.expired());
        }
    }

    /** The id of the transaction. */
    public String transactionId() {
        return json.text("transactionId");
    }

    /** The address that signed it. */
    public String sender() {
        return json.text("sender");
    }

    /** The keys that have signed for a joint account, in hexadecimal digits; empty for an ordinary sender. */
    public List<String> signers() {
        return json.has("joint") ? json.object("joint").texts("signers") : List.of();
    }

    /** The keys of a joint account's new signers, if the transaction has replaced them; otherwise empty. */
    public List<String> nextSigners() {
        return json.findObject("joint")
                .flatMap(joint -> joint.findObject("next"))
                .map(next -> next.texts("keys"))
                .orElse(List.of());
    }

    /** Whether it has done nothing but use its nonce and pay its fee. */
    public boolean isCancellation() {
        return recipient().isEmpty() && operations().isEmpty() && nextSigners().isEmpty();
    }

    /** The address that received the coins; empty if it has operations. */
    public Optional<String> recipient() {
        return json.findText("recipient");
    }

    /** The coins; zero if it has operations, also if these move the coins of a hold. */
    public Coins coins() {
        return Coins.ofMon(json.number("amount"));
    }

    /** The fee. */
    public Coins fee() {
        return Coins.ofMon(json.number("fee"));
    }

    /** The memo of a payment of coins. Operations have their own. */
    public String memo() {
        return json.findText("memo").orElse("");
    }

    /**
     * Its operations on assets, one for each lot, and on holds. All of them succeeded. The kind {@code hold} only reserves
     * an amount: a {@code take} proves that the payee was paid, and has paid the price if there is one.
     */
    public List<OperationDetails> operations() {
        return json.list("operations", OperationDetails::new);
    }

    /** The height of its block. */
    public long height() {
        return json.number("height");
    }

    /** The hash of its block. */
    public String block() {
        return json.text("block");
    }

    /** The time of its block. */
    public Instant time() {
        return json.instant("timeMillis");
    }

    /** The id of the epoch whose validators signed. It can be the trust anchor for later receipts. */
    public String epochId() {
        return json.text("epochId");
    }

    /** The statements that it proves: for each asset, the periods between its certified days. */
    public List<Period> statements() {
        Map<String, TreeMap<LocalDate, Totals>> assets = new LinkedHashMap<>();
        for (OperationDetails operation : operations()) {
            Map<LocalDate, Totals> days = assets.computeIfAbsent(operation.assetId(), id -> new TreeMap<>());
            JsonObject fields = operation.json();
            if (operation.kind().equals("certify")) {
                days.put(
                        LocalDate.parse(fields.text("day")),
                        Totals.of(fields.object("totals"), fields.object("definition")));
            }
        }
        List<Period> periods = new ArrayList<>();
        assets.forEach((asset, days) -> days.forEach((day, closing) -> {
            Map.Entry<LocalDate, Totals> before = days.lowerEntry(day);
            if (before != null) {
                periods.add(new Period(asset, before.getKey().plusDays(1), day, before.getValue(), closing));
            }
        }));
        return List.copyOf(periods);
    }
}
