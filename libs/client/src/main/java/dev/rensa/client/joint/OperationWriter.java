package dev.rensa.client.joint;

import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.JointException;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ProvenNetwork;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Turns requested operations into those of the ledger (docs/internals/protocol-assets.md). For example, a transfer of
 * 50 POINT becomes one operation for each lot that it takes from, with the asset's id and the amount in units.
 */
final class OperationWriter {

    /** In the order of their numbers, from 1. */
    private static final List<String> KINDS = List.of(
            "define",
            "issue",
            "transfer",
            "redeem",
            "admit",
            "freeze",
            "unfreeze",
            "reclaim",
            "hand-over",
            "clear",
            "certify",
            "refund",
            "revoke",
            "appoint",
            "hold",
            "take",
            "release");

    private static final int MAX_OPERATIONS = 100;
    private static final int PAGE_LOTS = 1_000;

    private final Function<HttpCall, JsonObject> node;
    private final JointAccount account;
    private final boolean isNext;
    private final List<BodyWriter> operations = new ArrayList<>();

    /** The node's views by id, as the earlier operations leave them, in the order of their first use. */
    private final Map<String, JsonObject> assets = new LinkedHashMap<>();

    /** What the earlier operations add to a holder's asset or take from it, by last day. */
    private final Map<List<String>, Map<String, Long>> changes = new HashMap<>();

    /** The ids of the assets that the earlier operations define. The node does not know them. */
    private final Set<String> defined = new HashSet<>();

    /**
     * Checking rights and funds spares the signers a proposal that the ledger would refuse.
     *
     * @param isNext whether the proposal has the next nonce. Otherwise earlier proposals may change rights and funds
     */
    OperationWriter(Function<HttpCall, JsonObject> node, JointAccount account, boolean isNext) {
        this.node = node;
        this.account = account;
        this.isNext = isNext;
    }

    void add(JsonObject request) {
        String kind = request.text("kind");
        String memo = request.findText("memo").orElse("");
        JsonObject asset = kind.equals("define") ? define(request) : asset(request.text("asset"));
        switch (kind) {
            case "define" -> next(kind).bytes(definition(asset)).memo(memo);
            case "issue", "revoke" -> {
                require("issuer", asset);
                String lastDay = request.findText("lastDay")
                        .orElseThrow(() -> new IllegalArgumentException("an issue needs its last day, or never"));
                long units = units(request, asset);
                BodyWriter out = next(kind, asset);
                if (kind.equals("issue")) {
                    out.address(request.text("recipient"));
                    change(request.text("recipient"), asset, lastDay, units);
                } else {
                    // It names no sale.
                    out.address(request.text("holder")).bytes("0".repeat(64));
                    change(request.text("holder"), asset, lastDay, -units);
                }
                out.day(lastDay).u64(units).memo(memo);
            }
            case "transfer", "redeem" -> {
                if (kind.equals("transfer")) {
                    requireTransferable(asset);
                }
                take(account.address(), asset, request)
                        .forEach((lastDay, units) -> next(kind, asset)
                                .address(request.text("recipient"))
                                .day(lastDay)
                                .u64(units)
                                .memo(memo));
            }
            case "reclaim" -> {
                require("issuer", asset);
                take(request.text("holder"), asset, request)
                        .forEach((lastDay, units) -> next(kind, asset)
                                .address(request.text("holder"))
                                .address(request.text("recipient"))
                                .day(lastDay)
                                .u64(units)
                                .memo(memo));
            }
            case "admit", "freeze", "unfreeze" -> {
                require("issuer", asset);
                next(kind, asset).address(request.text("holder")).memo(memo);
            }
            case "hand-over", "appoint" -> {
                String role = kind.equals("appoint") ? "guardian" : "issuer";
                if (!holds("guardian", asset)) {
                    require(asset.has(role) ? role : "issuer", asset);
                }
                next(kind, asset).address(request.text("recipient")).memo(memo);
                assets.put(asset.text("id"), asset.with(role, request.text("recipient")));
            }
            default -> throw new IllegalArgumentException("a joint account cannot propose the operation " + kind);
        }
    }

    String bytes() {
        return String.join("", operations.stream().map(BodyWriter::toString).toList());
    }

    List<String> definitions() {
        return assets.values().stream().map(this::definition).toList();
    }

    Coins definitionFees() {
        return Coins.of(defined.size());
    }

    BodyWriter next(String kind) {
        if (operations.size() == MAX_OPERATIONS) {
            throw new IllegalArgumentException("a proposal has at most " + MAX_OPERATIONS
                    + " operations, and each lot needs one: propose a smaller amount");
        }
        BodyWriter out = new BodyWriter(account).u8(KINDS.indexOf(kind) + 1);
        operations.add(out);
        return out;
    }

    private BodyWriter next(String kind, JsonObject asset) {
        return next(kind).bytes(asset.text("id"));
    }

    private JsonObject define(JsonObject request) {
        if (request.has("validity")) {
            throw new IllegalArgumentException("a joint issuer has no default validity: give each issue its last day");
        }
        JsonObject asset = JsonObject.EMPTY
                .with("definition", request.object("definition").with("creator", account.address()))
                .with("issuer", account.address());
        String id = ProvenNetwork.tagged("rensa/asset", definition(asset));
        defined.add(id);
        assets.put(id, asset.with("id", id));
        return asset;
    }

    JsonObject asset(String name) {
        JsonObject asset = assets.values().stream()
                .filter(known -> known.text("id").equals(name) || symbol(known).equals(name))
                .findFirst()
                .orElseGet(() -> node.apply(HttpCall.get("assets", name)));
        assets.putIfAbsent(asset.text("id"), asset);
        return asset;
    }

    private String definition(JsonObject asset) {
        JsonObject definition = asset.object("definition");
        return new BodyWriter(account)
                .address(definition.text("creator"))
                .text(definition.text("symbol"))
                .text(definition.text("name"))
                .u8(Math.min(definition.integer("decimals"), Byte.MAX_VALUE))
                .u16(definition.integer("utcOffsetMinutes"))
                .u64(definition.findNumber("cap").orElse(0))
                .u8((definition.flag("transferable") ? 1 : 0)
                        | (definition.flag("membersOnly") ? 2 : 0)
                        | (definition.flag("controllable") ? 4 : 0))
                .toString();
    }

    /**
     * Moves an amount, and returns its units by last day. They come from the lot that the request names, or else from
     * those that expire first. A request without a quantity takes everything.
     */
    private Map<String, Long> take(String holder, JsonObject asset, JsonObject request) {
        Map<String, Long> taken;
        if (request.has("lastDay")) {
            requireLot(holder, asset, request.text("lastDay"), units(request, asset));
            taken = Map.of(request.text("lastDay"), units(request, asset));
        } else {
            taken = firstLots(holder, asset, request);
        }
        taken.forEach((lastDay, units) -> {
            change(holder, asset, lastDay, -units);
            if (!request.text("kind").equals("redeem")) {
                change(request.text("recipient"), asset, lastDay, units);
            }
        });
        return taken;
    }

    private Map<String, Long> firstLots(String holder, JsonObject asset, JsonObject request) {
        Map<String, Long> left = lots(holder, asset);
        long held = left.values().stream().mapToLong(Long::longValue).sum();
        long wanted = request.has("quantity") ? units(request, asset) : held;
        if (wanted > held || held == 0) {
            throw new JointException(
                    "insufficient-funds",
                    holder + " has only " + Quantity.ofUnits(held, decimals(asset), symbol(asset)) + "."
                            + (isNext
                                    ? ""
                                    : " To spend what an earlier proposal brings, name the expiry date of that lot."));
        }
        Map<String, Long> taken = new LinkedHashMap<>();
        for (Map.Entry<String, Long> lot : left.entrySet()) {
            long part = Math.min(wanted, lot.getValue());
            if (part > 0) {
                taken.put(lot.getKey(), part);
                wanted -= part;
            }
        }
        return taken;
    }

    void requireLot(String holder, JsonObject asset, String lastDay, long units) {
        if (isNext && lots(holder, asset).getOrDefault(lastDay, 0L) < units) {
            throw new JointException(
                    "insufficient-funds",
                    holder + " has too little " + symbol(asset) + " with the expiry date " + lastDay + ".");
        }
    }

    private void change(String holder, JsonObject asset, String lastDay, long units) {
        changes(holder, asset).merge(lastDay, units, Long::sum);
    }

    private Map<String, Long> changes(String holder, JsonObject asset) {
        return changes.computeIfAbsent(
                List.of(holder.toLowerCase(Locale.ROOT), asset.text("id")), key -> new HashMap<>());
    }

    /** A holder's units by last day after the earlier operations. Days sort as texts, and "never" follows them. */
    Map<String, Long> lots(String holder, JsonObject asset) {
        Map<String, Long> left = new TreeMap<>(defined.contains(asset.text("id")) ? Map.of() : read(holder, asset));
        changes(holder, asset).forEach((lastDay, units) -> left.merge(lastDay, units, Long::sum));
        left.values().removeIf(units -> units <= 0);
        return left;
    }

    private Map<String, Long> read(String holder, JsonObject asset) {
        Map<String, Long> valid = new LinkedHashMap<>();
        String after = null;
        do {
            JsonObject page = node.apply(HttpCall.get("accounts", holder, "lots")
                    .query("asset", asset.text("id"))
                    .query("limit", PAGE_LOTS)
                    .query("after", after));
            page.list("lots", lot -> lot).stream()
                    .filter(lot -> !lot.flag("expired"))
                    .forEach(lot -> valid.put(lot.findText("lastDay").orElse(BodyWriter.NEVER), lot.number("amount")));
            after = page.findText("next").orElse(null);
        } while (after != null);
        return valid;
    }

    static long units(JsonObject request, JsonObject asset) {
        BigDecimal quantity = new BigDecimal(request.text("quantity"));
        if (quantity.signum() <= 0) {
            throw new IllegalArgumentException("the amount must be above 0");
        }
        try {
            return quantity.scaleByPowerOfTen(decimals(asset)).longValueExact();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(
                    request.text("quantity") + " is too large, or has more than the " + decimals(asset)
                            + " decimals of " + symbol(asset),
                    e);
        }
    }

    static void requireTransferable(JsonObject asset) {
        if (!asset.object("definition").flag("transferable")) {
            throw new JointException("not-transferable", symbol(asset) + " cannot be transferred.");
        }
    }

    private void require(String role, JsonObject asset) {
        if (isNext && !holds(role, asset)) {
            throw new JointException("not-" + role, "This account is not the " + role + " of " + symbol(asset) + ".");
        }
    }

    private boolean holds(String role, JsonObject asset) {
        return asset.findText(role).filter(account.address()::equalsIgnoreCase).isPresent();
    }

    private static String symbol(JsonObject asset) {
        return asset.object("definition").text("symbol");
    }

    private static int decimals(JsonObject asset) {
        return asset.object("definition").integer("decimals");
    }
}
