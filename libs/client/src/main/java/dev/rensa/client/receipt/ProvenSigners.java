package dev.rensa.client.receipt;

import dev.rensa.client.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads and verifies the end of a joint account's transaction (docs/internals/protocol-joint.md). */
final class ProvenSigners {

    private static final int MAX_KEYS = 15;
    private static final int KEY_BYTES = 33;

    private ProvenSigners() {}

    /** Returns the fields {@code required}, {@code keys} and {@code signers}. */
    static JsonObject read(ProofBytes in, byte[] sender, byte[] digest) {
        int start = in.position();
        long required = in.unsigned(1);
        long count = in.unsigned(1);
        ProofBytes.require(required >= 1 && required <= count && count <= MAX_KEYS, "a policy is not valid");
        List<String> keys = new ArrayList<>();
        String lastX = "";
        for (int i = 0; i < count; i++) {
            String key = ProofBytes.hex(in.bytes(KEY_BYTES));
            String x = key.substring(2);
            ProofBytes.require(
                    (key.startsWith("02") || key.startsWith("03")) && x.compareTo(lastX) > 0, "a policy is not valid");
            keys.add(key);
            lastX = x;
        }
        ProofBytes.require(
                Arrays.equals(ProofBytes.tagged("rensa/joint", in.since(start)), sender),
                "the policy is not that of the sender");
        long bits = in.unsigned(2);
        ProofBytes.require(
                bits >>> count == 0 && Long.bitCount(bits) == required, "it has not exactly the required signers");
        List<String> signers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (((bits >>> i) & 1) == 1) {
                ProofBytes.require(
                        LowSEcdsa.verify(ProofBytes.unhex(keys.get(i)), digest, in.bytes(ProofBytes.SIGNATURE_BYTES)),
                        "the transaction's signature is wrong");
                signers.add(keys.get(i));
            }
        }
        return JsonObject.EMPTY.with("required", required).with("keys", keys).with("signers", signers);
    }
}
