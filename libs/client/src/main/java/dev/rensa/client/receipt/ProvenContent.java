package dev.rensa.client.receipt;

import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
            "appoint",
            "hold",
            "take",
            "release");
    private static final List<String> KINDS_OF_RULES_3 = List.of("refund", "revoke", "appoint");
    private static final String NO_SALE = "0".repeat(64);
    private static final String OTHER_DEFINITIONS = "its definitions are not those of the transaction's assets";
    private static final int MAX_OPERATIONS = 100;
    private static final int MAX_MEMO_BYTES = 256;
    private static final long LAST_DAY = LocalDate.of(9999, 12, 31).toEpochDay();

    private final TrustedNetwork network;

    /** The definitions by their ids, which are their hashes. */
    private final Map<String, JsonObject> definitions = new LinkedHashMap<>();

    private final Set<String> mentioned = new LinkedHashSet<>();

    /** The bytes of every definition that was read, by its id. */
    private final Map<String, String> definitionBytes = new HashMap<>();

    /** Gives the bytes of an asset's definition that is neither in the receipt nor in the transaction. */
    private final UnaryOperator<String> lookup;

    private ProvenContent(TrustedNetwork network, UnaryOperator<String> lookup) {
        this.network = network;
        this.lookup = lookup;
    }

    static JsonObject read(TrustedNetwork network, long version, byte[] transaction, List<String> definitions) {
        return read(network, definitions, content -> content.transaction(version, transaction));
    }

    /** Reads what the signers of a joint account sign. */
    static JsonObject readUnsigned(TrustedNetwork network, byte[] transaction, List<String> definitions) {
        return read(network, definitions, content -> content.unsigned(transaction));
    }

    /** The definitions that {@link #readUnsigned} needs. */
    static List<String> definitionsOf(TrustedNetwork network, byte[] transaction, UnaryOperator<String> lookup) {
        ProvenContent content = new ProvenContent(network, lookup);
        content.unsigned(transaction);
        return content.mentioned.stream().map(content.definitionBytes::get).toList();
    }

    private static JsonObject read(
            TrustedNetwork network, List<String> definitions, Function<ProvenContent, JsonObject> reader) {
        ProvenContent content = new ProvenContent(network, asset -> {
            throw new IllegalArgumentException(OTHER_DEFINITIONS);
        });
        List<String> ids = definitions.stream().map(content::addDefinition).toList();
        JsonObject json = reader.apply(content);
        ProofBytes.require(ids.equals(List.copyOf(content.mentioned)), OTHER_DEFINITIONS);
        return json;
    }

    /** Returns its id. */
    private String addDefinition(String digits) {
        ProofBytes in = new ProofBytes(ProofBytes.unhex(digits));
        String id = definition(in).text("id");
        in.end();
        return id;
    }

    /** Whether a version of the rules has all its operations. */
    static boolean fitsRules(JsonObject content, long rules) {
        return content.list("operations", it -> it.text("kind")).stream()
                .noneMatch(kind -> (rules < 3 && KINDS_OF_RULES_3.contains(kind))
                        || (rules < 4 && ProvenHold.KINDS.contains(kind)));
    }

    /** The first version of the rules that has a joint account's transaction; 0 for another sender. */
    static int rulesOfSender(JsonObject content) {
        return content.findObject("joint")
                .map(joint -> joint.has("revision") || joint.has("next") ? 5 : 4)
                .orElse(0);
    }

    /** Whether a transaction has the body of version 1 or 2; 0 if its version is unknown. */
    private static long bodyVersion(long first) {
        return switch ((int) first) {
            case 1, 3, 5 -> 1;
            case 2, 4, 6, 7 -> 2;
            default -> 0;
        };
    }

    private JsonObject transaction(long version, byte[] bytes) {
        ProofBytes in = new ProofBytes(bytes);
        long first = in.unsigned(1);
        ProofBytes.require(bodyVersion(first) == version, "its version is not that of its transaction");
        JsonObject json =
                body(first, in, JsonObject.EMPTY.with("transactionId", ProofBytes.hex(ProofBytes.hash(bytes))));
        if (first == version) {
            byte[] digest = ProofBytes.tagged("rensa/transaction", ProofBytes.unhex(network.hash()), in.since(0));
            ProofBytes.require(
                    Bip340.verify(senderOf(json), digest, in.bytes(ProofBytes.SIGNATURE_BYTES)),
                    "the transaction's signature is wrong");
        } else {
            json = json.with("joint", ProvenSigners.read(in, first, senderOf(json), network.hash()));
        }
        in.end();
        return json;
    }

    private JsonObject unsigned(byte[] bytes) {
        ProofBytes in = new ProofBytes(bytes);
        long first = in.unsigned(1);
        ProofBytes.require(first > 2 && bodyVersion(first) != 0, "it is no transaction of a joint account");
        JsonObject json = body(first, in, JsonObject.EMPTY);
        if (first >= ProvenSigners.FIRST_REVISED_VERSION) {
            json = json.with("joint", ProvenSigners.readUnsigned(in, first, senderOf(json)));
        }
        in.end();
        return json;
    }

    private byte[] senderOf(JsonObject content) {
        return AddressText.key(network.addressPrefix(), content.text("sender"));
    }

    /** Adds the fields between the version and the signature. */
    private JsonObject body(long first, ProofBytes in, JsonObject fields) {
        ProofBytes.require(
                network.hash().startsWith(ProofBytes.hex(in.bytes(4))), "the transaction is for another network");
        JsonObject json = fields.with("sender", address(in)).with("nonce", in.u64());
        if (bodyVersion(first) == 1) {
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
            ProvenHold.requireSum(json.number("fee"), json.list("operations", it -> it));
            ProofBytes.require(
                    first != ProvenSigners.CHANGE_VERSION
                            || json.list("operations", it -> it).isEmpty(),
                    "a change of the policy has no operations");
        }
        return json;
    }

    private List<JsonObject> operations(ProofBytes in) {
        List<JsonObject> operations = new ArrayList<>();
        while (in.hasMore()) {
            long number = in.unsigned(1);
            ProofBytes.require(number >= 1 && number <= KINDS.size(), "an operation is unknown to this library");
            ProofBytes.require(operations.size() < MAX_OPERATIONS, "the transaction has too many operations");
            String kind = KINDS.get((int) number - 1);
            operations.add(
                    ProvenHold.KINDS.contains(kind)
                            ? new ProvenHold(network, this::mention).read(kind, in)
                            : operation(kind, in).with("memo", in.text16(MAX_MEMO_BYTES)));
        }
        return operations;
    }

    /** Notes that an operation names an asset, and returns its definition. */
    private JsonObject mention(String asset) {
        ProofBytes.require(
                definitions.containsKey(asset)
                        || addDefinition(lookup.apply(asset)).equals(asset),
                OTHER_DEFINITIONS);
        mentioned.add(asset);
        return Objects.requireNonNull(definitions.get(asset));
    }

    private JsonObject operation(String kind, ProofBytes in) {
        String asset = kind.equals("define") ? definition(in).text("id") : ProofBytes.hex(in.hash32());
        JsonObject definition = mention(asset);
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
    static @Nullable String day(ProofBytes in) {
        long day = in.unsigned(4);
        ProofBytes.require(day <= LAST_DAY || day == Integer.MAX_VALUE, "a day is out of range");
        return day == Integer.MAX_VALUE ? null : LocalDate.ofEpochDay(day).toString();
    }

    /** Reads a definition, and keeps it. */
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
        String id = ProofBytes.hex(ProofBytes.tagged("rensa/asset", in.since(start)));
        JsonObject definition = json.with("cap", cap == 0 ? null : cap)
                .with("transferable", (flags & 1) != 0)
                .with("membersOnly", (flags & 2) != 0)
                .with("controllable", (flags & 4) != 0)
                .with("id", id);
        definitions.put(id, definition);
        definitionBytes.put(id, ProofBytes.hex(in.since(start)));
        return definition;
    }

    private String address(ProofBytes in) {
        return network.address(in.hash32());
    }
}
