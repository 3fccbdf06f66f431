package dev.rensa.protocol.joint;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.crypto.SignatureVerifier;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What a joint transaction has in place of a signature: {@code policy ‖ u16 signers ‖ signatures}. For example, the
 * first and the third key of a policy of 2 of 3 give the signers {@code 0005} and two signatures.
 *
 * @param signerBits bit i, counted from the lowest, stands for the policy's key i
 * @param signatures in the order of their keys
 */
public record JointSignatures(JointPolicy policy, int signerBits, List<Signature> signatures) {

    /** Bytes with the most keys, all of which sign. */
    public static final int MAX_BYTES = size(JointPolicy.MAX_KEYS, JointPolicy.MAX_KEYS);

    /**
     * R-J3: exactly the required number of keys sign. A stranger could otherwise drop a signature, and change the id.
     *
     * @throws MalformedException if there are more or fewer
     */
    public JointSignatures {
        if (signerBits >>> policy.keys().size() != 0
                || Integer.bitCount(signerBits) != policy.required()
                || signatures.size() != policy.required()) {
            throw new MalformedException(
                    RejectionReason.WRONG_SIGNERS,
                    "exactly " + policy.required() + " of the policy's "
                            + policy.keys().size() + " keys must sign");
        }
        signatures = List.copyOf(signatures);
    }

    /**
     * Signs a digest with keys that are all at hand.
     *
     * @throws IllegalArgumentException if a key is not in the policy
     */
    public static JointSignatures sign(JointPolicy policy, byte[] digest32, List<PrivateKey> keys) {
        SortedMap<Integer, Signature> byPosition = new TreeMap<>();
        int bits = 0;
        for (PrivateKey key : keys) {
            int position = policy.keys().indexOf(Ecdsa.keyOf(key));
            if (position < 0) {
                throw new IllegalArgumentException("the key " + Ecdsa.keyOf(key) + " is not in the policy");
            }
            byPosition.put(position, Ecdsa.sign(key, digest32));
            bits |= 1 << position;
        }
        return new JointSignatures(policy, bits, List.copyOf(byPosition.values()));
    }

    /**
     * Reads the canonical form; bytes may follow it.
     *
     * @throws MalformedException if it breaks R-J1 or R-J3
     */
    public static JointSignatures read(ByteReader reader) {
        JointPolicy policy = JointPolicy.read(reader);
        int signerBits = reader.readU16();
        List<Signature> signatures = new ArrayList<>(policy.required());
        for (int i = 0; i < policy.required(); i++) {
            signatures.add(reader.readFixed(Signature.LENGTH, Signature::of));
        }
        return new JointSignatures(policy, signerBits, signatures);
    }

    /** The length that the first two bytes at an offset announce. Empty if they are missing or break R-J1. */
    public static OptionalInt sizeAt(byte[] bytes, int offset) {
        return bytes.length - offset >= 2 && JointPolicy.permits(bytes[offset], bytes[offset + 1])
                ? OptionalInt.of(size(bytes[offset], bytes[offset + 1]))
                : OptionalInt.empty();
    }

    private static int size(int required, int count) {
        return 2 + count * SignerKey.LENGTH + Short.BYTES + required * Signature.LENGTH;
    }

    public int size() {
        return size(policy.required(), policy.keys().size());
    }

    public byte[] toBytes() {
        ByteWriter writer = new ByteWriter(size()).writeBytes(policy.toBytes()).writeU16(signerBits);
        signatures.forEach(signature -> writer.writeBytes(signature.toBytes()));
        return writer.toBytes();
    }

    /** The keys that have signed, in the order of {@link #signatures}. */
    public List<SignerKey> signers() {
        return IntStream.range(0, policy.keys().size())
                .filter(position -> (signerBits >>> position & 1) != 0)
                .mapToObj(policy.keys()::get)
                .toList();
    }

    /** R-J4: each signature is valid for its key. */
    public boolean areValidFor(byte[] digest32, SignatureVerifier verifier) {
        List<SignerKey> signers = signers();
        return IntStream.range(0, signers.size())
                .allMatch(i -> Ecdsa.verify(signers.get(i), digest32, signatures.get(i), verifier));
    }
}
