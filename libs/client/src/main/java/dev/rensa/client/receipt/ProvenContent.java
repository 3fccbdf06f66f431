package dev.rensa.client.receipt;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the signed transaction of a receipt into the fields that the wallet's API uses. */
final class ProvenContent {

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
            "appoint");
    private static final List<String> KINDS_OF_RULES_3 = KINDS.subList(KINDS.indexOf("refund"), KINDS.size());
    private static final String NO_SALE = "0".repeat(64);
    private static final int MAX_OPERATIONS = 100;
    private static final int MAX_MEMO_BYTES = 256;
    private static final long LAST_DAY = LocalDate.of(9999, 12, 31).toEpochDay();

    private final TrustedNetwork network;

    /** The receipt's definitions by their ids, which are their hashes. */
    private final Map<String, JsonObject> definitions = new LinkedHashMap<>();

    private final Set<String> mentioned = new LinkedHashSet<>();

    private ProvenContent(TrustedNetwork network) {
        this.network = network;
    }

    static JsonObject read(TrustedNetwork network, long version, byte[] transaction, List<String> definitions) {
        ProvenContent content = new ProvenContent(network);
        List<String> ids = new ArrayList<>();
        for (String definition : definitions) {
            ProofBytes in = new ProofBytes(ProofBytes.unhex(definition));
            JsonObject read = content.definition(in);
            in.end();
            content.definitions.put(read.text("id"), read);
            ids.add(read.text("id"));
        }
        JsonObject json = content.transaction(version, transaction);
        ProofBytes.require(
                ids.equals(List.copyOf(content.mentioned)),
                "its definitions are not those of the transaction's assets");
        return json;
    }

    static boolean needsRules3(JsonObject content) {
        return content.list("operations", it -> it.text("kind")).stream().anyMatch(KINDS_OF_RULES_3::contains);
    }

    private JsonObject transaction(long version, byte[] bytes) {
        ProofBytes in = new ProofBytes(bytes);
        long first = in.unsigned(1);
        // A joint account sends the bodies of versions 1 and 2 as versions 3 and 4.
        boolean isJoint = first == version + 2;
        ProofBytes.require(isJoint || first == version, "its version is not that of its transaction");
        ProofBytes.require(
                network.hash().startsWith(ProofBytes.hex(in.bytes(4))), "the transaction is for another network");
        byte[] sender = in.hash32();
        JsonObject json = JsonObject.EMPTY
                .with("transactionId", ProofBytes.hex(ProofBytes.hash(bytes)))
                .with("sender", network.address(sender))
                .with("nonce", in.u64());
        if (version == 1) {
            json = json.with("recipient", address(in))
                    .with("amount", in.u64())
                    .with("fee", in.u64())
                    .with("validUntil", in.u64())
                    .with("memo", in.text16(MAX_MEMO_BYTES));
        } else {
            json = json.with("amount", 0L)
                    .with("fee", in.u64())
                    .with("validUntilMillis", in.u64())
                    .with("operations", operations(new ProofBytes(in.sized16())));
        }
        byte[] digest = ProofBytes.tagged("rensa/transaction", ProofBytes.unhex(network.hash()), in.since(0));
        if (isJoint) {
            json = json.with("joint", ProvenSigners.read(in, sender, digest));
        } else {
            ProofBytes.require(
                    Bip340.verify(sender, digest, in.bytes(ProofBytes.SIGNATURE_BYTES)),
                    "the transaction's signature is wrong");
        }
        in.end();
        return json;
    }

    private List<JsonObject> operations(ProofBytes in) {
        List<JsonObject> operations = new ArrayList<>();
        while (in.hasMore()) {
            long number = in.unsigned(1);
            ProofBytes.require(number >= 1 && number <= KINDS.size(), "an operation is unknown to this library");
            ProofBytes.require(operations.size() < MAX_OPERATIONS, "the transaction has too many operations");
            operations.add(operation(KINDS.get((int) number - 1), in).with("memo", in.text16(MAX_MEMO_BYTES)));
        }
        return operations;
    }

    private JsonObject operation(String kind, ProofBytes in) {
        String asset = kind.equals("define") ? definition(in).text("id") : ProofBytes.hex(in.hash32());
        JsonObject definition = definitions.get(asset);
        if (definition == null) {
            throw new IllegalArgumentException("its definitions are not those of the transaction's assets");
        }
        mentioned.add(asset);
        JsonObject json = JsonObject.EMPTY
                .with("kind", kind)
                .with("asset", asset)
                .with("symbol", definition.text("symbol"))
                .with("definition", definition);
        return switch (kind) {
            case "issue", "transfer", "redeem" -> lot(json.with("recipient", address(in)), in);
            case "reclaim" -> lot(json.with("holder", address(in)).with("recipient", address(in)), in);
            case "admit", "freeze", "unfreeze" -> json.with("holder", address(in));
            case "refund" ->
                lot(
                        json.with("recipient", address(in))
                                .with("shop", address(in))
                                .with("sale", sale(in)),
                        in);
            case "revoke" -> lot(json.with("holder", address(in)).with("sale", sale(in)), in);
            case "hand-over", "appoint" -> json.with("recipient", address(in));
            case "clear" -> json.with("holder", address(in)).with("lastDay", day(in));
            case "certify" -> json.with("day", day(in)).with("totals", totals(in));
            default -> json;
        };
    }

    private static JsonObject lot(JsonObject operation, ProofBytes in) {
        String lastDay = day(in);
        long units = in.u64();
        ProofBytes.require(units > 0, "an amount is not positive");
        Quantity quantity =
                Quantity.ofUnits(units, operation.object("definition").integer("decimals"), operation.text("symbol"));
        return operation
                .with("lastDay", lastDay)
                .with("amount", units)
                .with("quantity", quantity.value().toPlainString());
    }

    private static @Nullable String sale(ProofBytes in) {
        String id = ProofBytes.hex(in.hash32());
        return id.equals(NO_SALE) ? null : id;
    }

    private static JsonObject totals(ProofBytes in) {
        return JsonObject.EMPTY
                .with("issued", in.u64())
                .with("redeemed", in.u64())
                .with("expired", in.u64())
                .with("outstanding", in.u64());
    }

    /** Null stands for "never". */
    private static @Nullable String day(ProofBytes in) {
        long day = in.unsigned(4);
        ProofBytes.require(day <= LAST_DAY || day == Integer.MAX_VALUE, "a day is out of range");
        return day == Integer.MAX_VALUE ? null : LocalDate.ofEpochDay(day).toString();
    }

    private JsonObject definition(ProofBytes in) {
        int start = in.position();
        JsonObject json = JsonObject.EMPTY
                .with("creator", address(in))
                .with("symbol", in.text16(12))
                .with("name", in.text16(100))
                .with("decimals", in.unsigned(1))
                .with("utcOffsetMinutes", (long) (short) in.unsigned(2));
        long cap = in.u64();
        long flags = in.unsigned(1);
        ProofBytes.require(
                json.text("symbol").matches("[A-Z][A-Z0-9]*") && json.number("decimals") <= 8 && flags < 8,
                "a definition is not valid");
        return json.with("cap", cap == 0 ? null : cap)
                .with("transferable", (flags & 1) != 0)
                .with("membersOnly", (flags & 2) != 0)
                .with("controllable", (flags & 4) != 0)
                .with("id", ProofBytes.hex(ProofBytes.tagged("rensa/asset", in.since(start))));
    }

    private String address(ProofBytes in) {
        return network.address(in.hash32());
    }
}
