package dev.rensa.protocol.state;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import org.jspecify.annotations.Nullable;

/**
 * The present policy of a joint account that has changed it: {@code u64 revision ‖ policy}. It has the keys, and not only
 * their hash, so a member who has missed a change learns the signers from any node, also from one without old blocks.
 *
 * @param present null while the account has its first policy. The content is then the revision 0 alone
 */
public record ChangedPolicy(PolicyKey stateKey, @Nullable PolicyRevision present) implements HashedEntry {

    /** Bytes with the most keys. */
    static final int MAX_BYTES = HashedKey.BYTES + PublicKey.LENGTH + Long.BYTES + JointPolicy.MAX_BYTES;

    static ChangedPolicy read(ByteReader reader) {
        PolicyKey key = new PolicyKey(reader.readFixed(PublicKey.LENGTH, PublicKey::of));
        long revision = reader.readU63();
        return revision == 0
                ? key.absent()
                : new ChangedPolicy(key, new PolicyRevision(revision, JointPolicy.read(reader)));
    }

    @Override
    public boolean isEmpty() {
        return present == null;
    }

    @Override
    public void writeContent(ByteWriter writer) {
        if (present == null) {
            writer.writeU63(0);
        } else {
            writer.writeU63(present.number()).writeBytes(present.policy().toBytes());
        }
    }
}
