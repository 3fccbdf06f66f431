package dev.rensa.client.receipt;

import dev.rensa.client.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What a verifier needs of a genesis document (docs/internals/protocol.md, 7). The hash commits to every field, so a
 * document that nodes would refuse matches no receipt, and the bounds of its fields need no check here.
 *
 * @param hash of block 0, in hexadecimal digits like the keys
 */
record TrustedNetwork(String hash, String addressPrefix, long checkpointInterval, List<String> validators) {

    private static final List<String> FIELDS = List.of(
            "name",
            "addressPrefix",
            "coinSymbol",
            "timestampMillis",
            "easiestTargetBits",
            "initialTargetBits",
            "retargeting",
            "spacingMillis",
            "halfLifeMillis",
            "subsidy",
            "halvingInterval",
            "checkpointInterval",
            "maxBlockBytes",
            "minimumFee",
            "allocations",
            "quorum");

    static TrustedNetwork of(JsonObject genesis) {
        ProofBytes.require(
                genesis.has("quorum"), "blocks of this network are mined and never final, so it has no receipts");
        ProofBytes.requireFields(genesis.with("assetEntries", null), FIELDS);
        JsonObject quorum = genesis.object("quorum");
        ProofBytes.requireFields(quorum.with("rules", null), List.of("validators", "heartbeatMillis"));
        long rules = quorum.findNumber("rules").orElse(1);
        ProofBytes.require(rules >= 1 && rules <= ProofHeader.NEWEST_RULES, "its rules are newer than this library");
        ProofBytes.require(rules >= 2 || genesis.texts("assetEntries").isEmpty(), "assets need rules 2");
        ProofBytes.require("none".equals(genesis.text("retargeting")), "a quorum network has no retargeting");
        List<String> validators = sorted(quorum.texts("validators"));
        ProofBytes.require(!validators.isEmpty() && genesis.number("checkpointInterval") > 1, "it is incomplete");
        byte[] zero = new byte[ProofBytes.HASH_BYTES];
        byte[] block0 = ProofBytes.hash(
                ProofBytes.number(rules, 4),
                ProofBytes.number(0, 8),
                hash(genesis, rules),
                ProofBytes.hash(),
                zero,
                ProofBytes.number(genesis.number("timestampMillis"), 8),
                bits(genesis, "initialTargetBits"),
                zero,
                ProofBytes.number(0, 8));
        return new TrustedNetwork(
                ProofBytes.hex(ProofBytes.hash(block0)),
                genesis.text("addressPrefix"),
                genesis.number("checkpointInterval"),
                validators);
    }

    String address(byte[] key) {
        return AddressText.of(addressPrefix, key);
    }

    private static byte[] hash(JsonObject genesis, long rules) {
        MessageDigest out = ProofBytes.digest();
        out.update((byte) (rules == 1 ? 2 : 3));
        for (String field : List.of("name", "addressPrefix", "coinSymbol")) {
            byte[] text = genesis.text(field).getBytes(StandardCharsets.UTF_8);
            out.update(ProofBytes.number(text.length, 2));
            out.update(text);
        }
        out.update(ProofBytes.number(genesis.number("timestampMillis"), 8));
        out.update(bits(genesis, "easiestTargetBits"));
        out.update(bits(genesis, "initialTargetBits"));
        out.update((byte) 0);
        Stream.of("spacingMillis", "halfLifeMillis", "subsidy", "halvingInterval", "checkpointInterval")
                .forEach(field -> out.update(ProofBytes.number(genesis.number(field), 8)));
        out.update(ProofBytes.number(genesis.integer("maxBlockBytes"), 4));
        out.update(ProofBytes.number(genesis.number("minimumFee"), 8));
        String prefix = genesis.text("addressPrefix");
        writeList(
                out,
                genesis.list(
                        "allocations",
                        allocation -> ProofBytes.hex(AddressText.key(prefix, allocation.text("address")))
                                + ProofBytes.hex(ProofBytes.number(allocation.number("amount"), 8))));
        JsonObject quorum = genesis.object("quorum");
        writeList(out, quorum.texts("validators"));
        out.update(ProofBytes.number(quorum.number("heartbeatMillis"), 8));
        if (rules > 1) {
            out.update(ProofBytes.number(rules, 4));
            writeList(out, genesis.texts("assetEntries"));
        }
        return out.digest();
    }

    /** Each element begins with its key, and lists are in the order of the keys. */
    private static void writeList(MessageDigest out, List<String> elements) {
        out.update(ProofBytes.number(elements.size(), 4));
        sorted(elements).forEach(element -> out.update(ProofBytes.unhex(element)));
    }

    private static List<String> sorted(List<String> hex) {
        return hex.stream().map(text -> text.toLowerCase(Locale.ROOT)).sorted().toList();
    }

    private static byte[] bits(JsonObject genesis, String field) {
        return ProofBytes.unhex(genesis.text(field).toLowerCase(Locale.ROOT), 4);
    }
}
