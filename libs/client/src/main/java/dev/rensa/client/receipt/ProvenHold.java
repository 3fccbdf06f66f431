package dev.rensa.client.receipt;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;

/**
 * Reads an operation on a hold (docs/internals/protocol-holds.md) into the fields that the wallet's API uses. It gets no
 * {@code recipient} and no {@code quantity}, so that no program takes a hold for a payment.
 */
final class ProvenHold {

    static final List<String> KINDS = List.of("hold", "take", "release");

    private static final String COINS = "0".repeat(64);
    private static final int COIN_DECIMALS = 8;
    private static final int MAX_MEMO_BYTES = 64;

    private final TrustedNetwork network;
    private final Function<String, JsonObject> definitions;

    /** @param definitions gives the definition for the id of an asset */
    ProvenHold(TrustedNetwork network, Function<String, JsonObject> definitions) {
        this.network = network;
        this.definitions = definitions;
    }

    JsonObject read(String kind, ProofBytes in) {
        JsonObject terms = terms(in);
        JsonObject held = terms.object("held");
        JsonObject json = JsonObject.EMPTY
                .with("kind", kind)
                .with("asset", held.findText("asset").orElse(COINS))
                .with("symbol", held.findText("symbol").orElse("MON"))
                .with("decimals", held.has("asset") ? held.number("decimals") : 0L)
                .with("memo", terms.text("memo"))
                .with("hold", terms);
        if (!kind.equals("take")) {
            return json;
        }
        // R-O2
        long taken = in.u64();
        long all = held.number("amount");
        ProofBytes.require(
                taken == all || (taken > 0 && taken < all && !terms.has("price")), "a take has an invalid amount");
        return json.with("taken", withAmount(held, taken));
    }

    /** R-O3: the fee and the coins that operations take from their sender have a sum. */
    static void requireSum(long fee, List<JsonObject> operations) {
        long mon = fee;
        for (JsonObject operation : operations) {
            String kind = operation.text("kind");
            if (kind.equals("hold") || kind.equals("take")) {
                JsonObject terms = operation.object("hold");
                String leg = kind.equals("hold") ? "held" : "price";
                mon += terms.has(leg) && !terms.object(leg).has("asset")
                        ? terms.object(leg).number("amount")
                        : 0;
                ProofBytes.require(mon >= 0, "the transaction spends too many coins");
            }
        }
    }

    /** R-O1. */
    private JsonObject terms(ProofBytes in) {
        int start = in.position();
        String payer = network.address(in.hash32());
        String payee = network.address(in.hash32());
        JsonObject held = leg(in);
        JsonObject price = leg(in);
        long deadlineMillis = in.u64();
        // The salt.
        in.bytes(Long.BYTES);
        String memo = in.text16(MAX_MEMO_BYTES);
        ProofBytes.require(held.number("amount") > 0 && !payer.equals(payee), "the terms of a hold are not valid");
        return JsonObject.EMPTY
                .with("id", ProofBytes.hex(ProofBytes.tagged("rensa/hold", in.since(start))))
                .with("payer", payer)
                .with("payee", payee)
                .with("held", held)
                .with("price", price.number("amount") > 0 ? price : null)
                .with("deadlineMillis", deadlineMillis)
                .with("memo", memo);
    }

    private JsonObject leg(ProofBytes in) {
        String asset = ProofBytes.hex(in.hash32());
        String lastDay = ProvenContent.day(in);
        long amount = in.u64();
        if (asset.equals(COINS)) {
            ProofBytes.require(lastDay == null, "coins have no expiry date");
            return withAmount(JsonObject.EMPTY, amount);
        }
        ProofBytes.require(amount > 0, "an amount is not positive");
        JsonObject definition = definitions.apply(asset);
        return withAmount(
                JsonObject.EMPTY
                        .with("asset", asset)
                        .with("symbol", definition.text("symbol"))
                        .with("decimals", definition.number("decimals"))
                        .with("lastDay", lastDay),
                amount);
    }

    private static JsonObject withAmount(JsonObject leg, long amount) {
        return leg.has("asset")
                ? leg.with("amount", amount)
                        .with(
                                "quantity",
                                Quantity.ofUnits(amount, leg.integer("decimals"), leg.text("symbol"))
                                        .value()
                                        .toPlainString())
                : leg.with("amount", amount)
                        .with(
                                "coins",
                                BigDecimal.valueOf(amount, COIN_DECIMALS)
                                        .stripTrailingZeros()
                                        .toPlainString());
    }
}
