package dev.rensa.client.receipt;

import dev.rensa.client.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads and verifies what follows the body of a joint account's transaction (docs/internals/protocol-joint.md). */
final class ProvenSigners {

    /** The first version of a transaction that names the revision of its policy. */
    static final int FIRST_REVISED_VERSION = 5;

    /** The version that changes the policy. */
    static final int CHANGE_VERSION = 7;

    private static final int MAX_KEYS = 15;
    private static final int KEY_BYTES = 33;

    private ProvenSigners() {}

    /** A policy, with its canonical bytes in hexadecimal digits. */
    private record Policy(long required, List<String> keys, String bytes) {

        JsonObject json() {
            return JsonObject.EMPTY.with("required", required).with("keys", keys);
        }
    }

    /** The keys of a policy that have signed, and their signatures. */
    private record Signed(Policy policy, List<String> signers, List<byte[]> signatures) {

        JsonObject verified(byte[] digest) {
            for (int i = 0; i < signers.size(); i++) {
                ProofBytes.require(
                        LowSEcdsa.verify(ProofBytes.unhex(signers.get(i)), digest, signatures.get(i)),
                        "the transaction's signature is wrong");
            }
            return policy.json().with("signers", signers);
        }
    }

    /**
     * Returns the fields {@code required}, {@code keys} and {@code signers}, and where they apply {@code revision} and
     * {@code next}.
     *
     * @param in at the end of the body; it begins with the version
     */
    static JsonObject read(ProofBytes in, long version, byte[] sender, String networkHash) {
        String body = ProofBytes.hex(in.since(0));
        long revision = revision(in, version);
        String head = ProofBytes.hex(in.since(0));
        Signed present = signed(presentPolicy(in, revision, sender), in);
        Signed next = version == CHANGE_VERSION ? signed(policy(in), in) : null;
        String covered = version < FIRST_REVISED_VERSION
                ? body
                : head
                        + present.policy().bytes()
                        + (next == null ? "" : next.policy().bytes());
        byte[] digest = ProofBytes.tagged("rensa/transaction", ProofBytes.unhex(networkHash + covered));
        return with(present.verified(digest), revision, next == null ? null : next.verified(digest));
    }

    /** The same without signers, for the bytes that the signers of a version from 5 on sign. */
    static JsonObject readUnsigned(ProofBytes in, long version, byte[] sender) {
        long revision = revision(in, version);
        Policy present = presentPolicy(in, revision, sender);
        return with(
                present.json(), revision, version == CHANGE_VERSION ? policy(in).json() : null);
    }

    private static JsonObject with(JsonObject present, long revision, @Nullable JsonObject next) {
        return present.with("revision", revision == 0 ? null : revision).with("next", next);
    }

    private static long revision(ProofBytes in, long version) {
        if (version < FIRST_REVISED_VERSION) {
            return 0;
        }
        long revision = in.u64();
        ProofBytes.require(revision > 0 || version == CHANGE_VERSION, "a first policy signs the versions 3 and 4");
        return revision;
    }

    /** The validators' certificate shows that a later policy was the sender's. */
    private static Policy presentPolicy(ProofBytes in, long revision, byte[] sender) {
        Policy policy = policy(in);
        ProofBytes.require(
                revision > 0
                        || Arrays.equals(ProofBytes.tagged("rensa/joint", ProofBytes.unhex(policy.bytes())), sender),
                "the policy is not that of the sender");
        return policy;
    }

    private static Policy policy(ProofBytes in) {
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
        return new Policy(required, keys, ProofBytes.hex(in.since(start)));
    }

    private static Signed signed(Policy policy, ProofBytes in) {
        long bits = in.unsigned(2);
        ProofBytes.require(
                bits >>> policy.keys().size() == 0 && Long.bitCount(bits) == policy.required(),
                "it has not exactly the required signers");
        List<String> signers = new ArrayList<>();
        List<byte[]> signatures = new ArrayList<>();
        for (int i = 0; i < policy.keys().size(); i++) {
            if (((bits >>> i) & 1) == 1) {
                signers.add(policy.keys().get(i));
                signatures.add(in.bytes(ProofBytes.SIGNATURE_BYTES));
            }
        }
        return new Signed(policy, signers, signatures);
    }
}
