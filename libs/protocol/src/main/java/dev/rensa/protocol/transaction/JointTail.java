package dev.rensa.protocol.transaction;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.SignatureVerifier;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * What follows the body in a transaction of a joint account.
 *
 * <pre>
 * versions 3 and 4                  policy ‖ signers ‖ signatures
 * versions 5 and 6   u64 revision ‖ policy ‖ signers ‖ signatures
 * version 7          u64 revision ‖ policy ‖ signers ‖ signatures ‖ next policy ‖ its signers ‖ their signatures
 * </pre>
 *
 * @param next null unless the transaction changes the policy
 */
record JointTail(
        long revision, JointSignatures present, @Nullable JointSignatures next) {

    static final int MAX_BYTES = Long.BYTES + JointSignatures.MAX_BYTES;

    static boolean follows(int version) {
        return version >= CoinTransaction.JOINT_VERSION;
    }

    /** Only versions from 5 on name a revision. */
    static boolean hasRevision(int version) {
        return version >= CoinTransaction.REVISED_VERSION;
    }

    static JointTail read(ByteReader reader, int version, PublicKey sender) {
        long revision = readRevision(reader, version);
        JointSignatures present = JointSignatures.read(reader);
        // R-J2: the first policy is the sender's. Only the state knows a later one.
        if (revision == 0 && !present.policy().account().equals(sender)) {
            throw new MalformedException(RejectionReason.INVALID_POLICY, "the policy is not that of the sender");
        }
        return new JointTail(
                revision, present, version == AssetTransaction.CHANGE_VERSION ? JointSignatures.read(reader) : null);
    }

    /** R-J6: the first policy signs payments and operations only as versions 3 and 4. */
    static long readRevision(ByteReader reader, int version) {
        if (!hasRevision(version)) {
            return 0;
        }
        long revision = reader.readU63();
        if (revision == 0 && version != AssetTransaction.CHANGE_VERSION) {
            throw new MalformedException(
                    RejectionReason.NOT_CANONICAL, "an account's first policy signs the versions 3 and 4");
        }
        return revision;
    }

    /** The length that the bytes at an offset announce. Empty if they end too early to say, or break R-J1. */
    static OptionalInt sizeAt(byte[] bytes, int offset, int version) {
        int size = hasRevision(version) ? Long.BYTES : 0;
        for (int part = version == AssetTransaction.CHANGE_VERSION ? 2 : 1; part > 0; part--) {
            OptionalInt signatures = JointSignatures.sizeAt(bytes, offset + size);
            if (signatures.isEmpty()) {
                return signatures;
            }
            size += signatures.getAsInt();
        }
        return OptionalInt.of(size);
    }

    PolicyRevision policy() {
        return new PolicyRevision(revision, present.policy());
    }

    private boolean hasRevision() {
        return revision > 0 || next != null;
    }

    int size() {
        return (hasRevision() ? Long.BYTES : 0) + present.size() + (next == null ? 0 : next.size());
    }

    byte[] toBytes() {
        ByteWriter writer = withRevision().writeBytes(present.toBytes());
        return (next == null ? writer : writer.writeBytes(next.toBytes())).toBytes();
    }

    /** The same without signers and signatures. */
    byte[] policyBytes() {
        ByteWriter writer = withRevision().writeBytes(present.policy().toBytes());
        return (next == null ? writer : writer.writeBytes(next.policy().toBytes())).toBytes();
    }

    /** R-J6: what the digest covers after the body. Versions 3 and 4 cover their policy through the sender. */
    byte[] signedBytes() {
        return hasRevision() ? policyBytes() : new byte[0];
    }

    private ByteWriter withRevision() {
        ByteWriter writer = new ByteWriter(size());
        return hasRevision() ? writer.writeU63(revision) : writer;
    }

    /** R-J4 and R-J8: the signers of both policies have signed the same digest. */
    boolean isValidFor(byte[] digest32, SignatureVerifier verifier) {
        return present.areValidFor(digest32, verifier) && (next == null || next.areValidFor(digest32, verifier));
    }
}
