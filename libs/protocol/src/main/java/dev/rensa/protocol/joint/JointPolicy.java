package dev.rensa.protocol.joint;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * Who may sign for a joint account: {@code u8 required ‖ u8 count ‖ keys}.
 *
 * @param required how many of the keys must sign
 * @param keys ascending by their x coordinates
 */
public record JointPolicy(int required, List<SignerKey> keys) {

    public static final int MAX_KEYS = 15;

    /** Bytes with the most keys. */
    public static final int MAX_BYTES = 2 + MAX_KEYS * SignerKey.LENGTH;

    /**
     * R-J1: checks the numbers and the order. The same set of keys must give the same account. Two keys with one x
     * coordinate have the same owner, so they count as a repetition.
     *
     * @throws MalformedException if the policy breaks the rule
     */
    public JointPolicy {
        requireCounts(required, keys.size());
        for (int i = 1; i < keys.size(); i++) {
            if (keys.get(i - 1).x().compareTo(keys.get(i).x()) >= 0) {
                throw new MalformedException(
                        RejectionReason.INVALID_POLICY, "the keys of a policy must differ, and ascend by x");
            }
        }
        keys = List.copyOf(keys);
    }

    /** The policy of keys in any order. */
    public static JointPolicy of(int required, Collection<SignerKey> keys) {
        return new JointPolicy(
                required,
                keys.stream().sorted(Comparator.comparing(SignerKey::x)).toList());
    }

    /**
     * Reads the canonical form; bytes may follow it.
     *
     * @throws MalformedException if it breaks R-J1
     */
    public static JointPolicy read(ByteReader reader) {
        int required = reader.readU8();
        int count = reader.readU8();
        requireCounts(required, count);
        List<SignerKey> keys = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            keys.add(SignerKey.read(reader));
        }
        return new JointPolicy(required, keys);
    }

    static boolean permits(int required, int count) {
        return required >= 1 && required <= count && count <= MAX_KEYS;
    }

    private static void requireCounts(int required, int count) {
        if (!permits(required, count)) {
            throw new MalformedException(
                    RejectionReason.INVALID_POLICY,
                    "a policy has 1 to " + MAX_KEYS + " keys and requires at least one of them, not " + required
                            + " of " + count);
        }
    }

    public byte[] toBytes() {
        ByteWriter writer = new ByteWriter(2 + keys.size() * SignerKey.LENGTH)
                .writeU8(required)
                .writeU8(keys.size());
        keys.forEach(key -> key.write(writer));
        return writer.toBytes();
    }

    /** R-J2: the account whose first policy this is. Nobody knows a secret key for it. */
    public PublicKey account() {
        return PublicKey.of(Sha256.taggedHash("rensa/joint", toBytes()));
    }
}
