package dev.rensa.client.joint;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.error.JointException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ProvenNetwork;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Writes one operation on a hold (docs/internals/protocol-holds.md). Each such operation has the hold's whole terms. A
 * new hold gets them from its request, and the others from the node. Terms have the fields of the node's API here.
 */
final class HoldWriter {

    private static final int MAX_MEMO_BYTES = 64;
    private static final long MAX_AHEAD_MILLIS = Duration.ofDays(31).toMillis();
    private static final String COINS = "0".repeat(64);
    private static final JsonObject NO_PRICE = JsonObject.EMPTY.with("amount", 0);

    private final Function<HttpCall, JsonObject> node;
    private final JointAccount account;
    private final OperationWriter operations;
    private final long timeMillis;

    HoldWriter(Function<HttpCall, JsonObject> node, JointAccount account, OperationWriter operations) {
        this.node = node;
        this.account = account;
        this.operations = operations;
        this.timeMillis = node.apply(HttpCall.get("status")).object("ledger").number("timeMillis");
    }

    /** Returns the coins that the account reserves. The salt is the proposal's nonce, which the account uses once. */
    Coins place(JsonObject request, String memo, long nonce) {
        if (memo.getBytes(StandardCharsets.UTF_8).length > MAX_MEMO_BYTES) {
            throw new IllegalArgumentException("the memo of a hold has at most " + MAX_MEMO_BYTES + " bytes of UTF-8");
        }
        if (request.text("recipient").equalsIgnoreCase(account.address())) {
            throw new JointException("invalid-hold", "Payer and payee must be different accounts.");
        }
        long deadline = deadline(request);
        JsonObject held = leg(request, deadline);
        JsonObject terms = JsonObject.EMPTY
                .with("payer", account.address())
                .with("payee", request.text("recipient"))
                .with("held", held)
                .with(
                        "price",
                        request.findObject("price")
                                .map(price -> leg(price, deadline))
                                .orElse(null))
                .with("deadlineMillis", deadline)
                .with("salt", HexFormat.of().toHexDigits(nonce))
                .with("memo", memo);
        requireTwoAssets(terms);
        write("hold", terms);
        return spend(held);
    }

    /** Takes a part that has the fields of a request. It never pays a price. */
    Coins take(String id, JsonObject part) {
        JsonObject terms = takeable(id);
        if (terms.has("price")) {
            throw new JointException("hold-has-price", "This hold has a price, so it can only be accepted.");
        }
        BodyWriter out = write("take", terms);
        JsonObject held = terms.object("held");
        JsonObject taken = amount(part);
        if (!taken.findText("asset").equals(held.findText("asset"))) {
            throw new JointException("other-asset", "The hold has another asset.");
        }
        if (taken.number("amount") > held.number("amount")) {
            throw new JointException("more-than-held", "The hold has less than this amount.");
        }
        out.u64(taken.number("amount"));
        return Coins.ZERO;
    }

    /** Returns the coins that the account pays as the price. */
    Coins accept(String id) {
        JsonObject terms = takeable(id);
        requireTwoAssets(terms);
        write("take", terms).u64(terms.object("held").number("amount"));
        return spend(terms.findObject("price").orElse(NO_PRICE));
    }

    /** The issuer of a controllable asset may release the holds of a frozen payer, which only the ledger checks. */
    Coins release(String id) {
        JsonObject terms = open(id);
        write("release", terms);
        boolean isIssuer = terms.object("held")
                .findText("asset")
                .map(operations::asset)
                .filter(asset -> asset.object("definition").flag("controllable"))
                .filter(asset -> asset.text("issuer").equals(account.address()))
                .isPresent();
        if (!isIssuer && !terms.text("payee").equals(account.address()) && !isLate(terms)) {
            throw new JointException("hold-not-late", "Until its deadline, only the payee can release this hold.");
        }
        return Coins.ZERO;
    }

    private static void requireTwoAssets(JsonObject terms) {
        Optional<String> held = terms.object("held").findText("asset");
        if (terms.has("price") && terms.object("price").findText("asset").equals(held)) {
            throw new JointException("invalid-hold", "Both sides of this offer are coins, or the same asset.");
        }
    }

    private long deadline(JsonObject request) {
        if (!request.has("seconds") && !request.has("deadlineMillis")) {
            throw new IllegalArgumentException("a hold needs a duration or a deadline");
        }
        long ahead = request.has("seconds")
                ? Math.min(request.number("seconds"), MAX_AHEAD_MILLIS) * 1000
                : request.number("deadlineMillis") - timeMillis;
        if (ahead <= 0) {
            throw new JointException(
                    "deadline-passed", "The deadline must be after " + Instant.ofEpochMilli(timeMillis) + ".");
        }
        if (ahead > MAX_AHEAD_MILLIS) {
            throw new JointException("deadline-too-far", "The deadline may be at most 31 days ahead.");
        }
        return timeMillis + ahead;
    }

    private JsonObject amount(JsonObject request) {
        Optional<JsonObject> asset = request.findText("asset").map(operations::asset);
        long units = asset.map(it -> OperationWriter.units(request, it)).orElseGet(() -> request.number("amount"));
        if (units <= 0) {
            throw new IllegalArgumentException("the amount must be above 0");
        }
        return JsonObject.EMPTY
                .with("asset", asset.map(it -> it.text("id")).orElse(null))
                .with("amount", units);
    }

    /** Without a last day it takes the account's first lot that covers the amount and outlasts the deadline. */
    private JsonObject leg(JsonObject request, long deadline) {
        JsonObject leg = amount(request);
        if (!leg.has("asset")) {
            if (request.has("lastDay")) {
                throw new IllegalArgumentException("coins have no expiry date");
            }
            return leg;
        }
        JsonObject asset = operations.asset(leg.text("asset"));
        JsonObject definition = asset.object("definition");
        OperationWriter.requireTransferable(asset);
        ZoneOffset offset = ZoneOffset.ofTotalSeconds(definition.integer("utcOffsetMinutes") * 60);
        // Days sort as texts, and "never" follows them.
        String least =
                LocalDate.ofInstant(Instant.ofEpochMilli(deadline), offset).toString();
        String lastDay = request.findText("lastDay")
                .or(() -> operations.lots(account.address(), asset).entrySet().stream()
                        .filter(lot -> lot.getKey().compareTo(least) >= 0 && lot.getValue() >= leg.number("amount"))
                        .map(Map.Entry::getKey)
                        .findFirst())
                .orElseThrow(() -> new JointException(
                        "insufficient-lot",
                        "No lot of " + definition.text("symbol") + " covers this amount and outlasts the deadline."));
        if (lastDay.compareTo(least) < 0) {
            throw new JointException(
                    "deadline-too-far", definition.text("symbol") + " of " + lastDay + " expires before the deadline.");
        }
        return leg.with("lastDay", lastDay);
    }

    /** Checks that the account has a leg's asset, or returns its coins. */
    private Coins spend(JsonObject leg) {
        if (!leg.has("asset")) {
            return Coins.ofMon(leg.number("amount"));
        }
        operations.requireLot(
                account.address(), operations.asset(leg.text("asset")), lastDay(leg), leg.number("amount"));
        return Coins.ZERO;
    }

    private JsonObject takeable(String id) {
        JsonObject terms = open(id);
        if (!terms.text("payee").equals(account.address())) {
            throw new JointException("not-payee", "Only the payee of a hold can take it.");
        }
        if (isLate(terms)) {
            throw new JointException("deadline-passed", "This hold is late, and can only be released.");
        }
        return terms;
    }

    private boolean isLate(JsonObject terms) {
        return timeMillis > terms.number("deadlineMillis");
    }

    private JsonObject open(String id) {
        JsonObject terms = node.apply(HttpCall.get("holds", id));
        if (!ProvenNetwork.tagged("rensa/hold", bytes(terms)).equalsIgnoreCase(id)) {
            throw new JointException("unknown-hold", "The node has sent the terms of another hold. Ask another node.");
        }
        return terms;
    }

    /** A proposal needs the definitions of both legs, that of the held asset first. */
    private BodyWriter write(String kind, JsonObject terms) {
        terms.object("held").findText("asset").ifPresent(operations::asset);
        terms.findObject("price").flatMap(price -> price.findText("asset")).ifPresent(operations::asset);
        return operations.next(kind).bytes(bytes(terms));
    }

    private String bytes(JsonObject terms) {
        BodyWriter out = new BodyWriter(account).address(terms.text("payer")).address(terms.text("payee"));
        for (JsonObject leg :
                List.of(terms.object("held"), terms.findObject("price").orElse(NO_PRICE))) {
            out.bytes(leg.findText("asset").orElse(COINS)).day(lastDay(leg)).u64(leg.number("amount"));
        }
        return out.u64(terms.number("deadlineMillis"))
                .bytes(terms.text("salt"))
                .text(terms.text("memo"))
                .toString();
    }

    private static String lastDay(JsonObject leg) {
        return leg.findText("lastDay").orElse(BodyWriter.NEVER);
    }
}
