package dev.rensa.protocol.transaction;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of a joint account without its signers and signatures. All transactions with one draft do the same, and
 * at most one of them is applied. An instance is always well-formed.
 */
public final class JointDraft {

    /** Bytes of the largest draft, at most. */
    public static final int MAX_BYTES = Transaction.LARGEST_JOINT_BYTES;

    private static final Signature BLANK = Signature.of(new byte[Signature.LENGTH]);

    private final byte[] body;
    private final JointTail tail;
    private final Transaction blank;

    /** @param body with its version */
    private JointDraft(byte[] body, PolicyRevision policy, @Nullable JointPolicy next) {
        this.body = body;
        this.tail = new JointTail(policy.number(), blank(policy.policy()), next == null ? null : blank(next));
        this.blank = Transaction.join(body, tail.toBytes());
    }

    private static JointSignatures blank(JointPolicy policy) {
        return new JointSignatures(policy, (1 << policy.required()) - 1, Collections.nCopies(policy.required(), BLANK));
    }

    /**
     * A payment of coins.
     *
     * @throws MalformedException if a field breaks a rule of form, or a first policy is not the sender's
     */
    public static JointDraft of(TransferBody payment, PolicyRevision policy) {
        int version = policy.isFirst() ? CoinTransaction.JOINT_VERSION : CoinTransaction.REVISED_VERSION;
        return new JointDraft(payment.encode(version), policy, null);
    }

    /** Operations on assets, or without any a cancellation. It throws like a payment's draft. */
    public static JointDraft of(AssetBody operations, PolicyRevision policy) {
        int version = policy.isFirst() ? AssetTransaction.JOINT_VERSION : AssetTransaction.REVISED_VERSION;
        return new JointDraft(operations.encode(version), policy, null);
    }

    /**
     * A change of the policy. It throws like a payment's draft.
     *
     * @param empty a body without operations
     */
    public static JointDraft ofChange(AssetBody empty, PolicyRevision policy, JointPolicy next) {
        return new JointDraft(empty.encode(AssetTransaction.CHANGE_VERSION), policy, next);
    }

    /** The draft of a signed transaction; empty if its sender is no joint account. */
    public static Optional<JointDraft> of(Transaction signed) {
        return signed.policy()
                .map(policy -> new JointDraft(
                        signed.versionAndBody(), policy, signed.nextPolicy().orElse(null)));
    }

    /**
     * Reads the canonical form; bytes may follow it.
     *
     * @throws MalformedException if the form is not canonical
     */
    public static JointDraft read(ByteReader reader) {
        int start = reader.position();
        int version = reader.readU8();
        switch (version) {
            case CoinTransaction.JOINT_VERSION, CoinTransaction.REVISED_VERSION -> TransferBody.read(reader);
            case AssetTransaction.JOINT_VERSION, AssetTransaction.REVISED_VERSION, AssetTransaction.CHANGE_VERSION ->
                AssetBody.read(reader);
            default ->
                throw new MalformedException(
                        RejectionReason.UNKNOWN_VERSION, "a draft has the versions 3 to 7, not " + version);
        }
        byte[] body = reader.copyFrom(start);
        PolicyRevision policy = new PolicyRevision(JointTail.readRevision(reader, version), JointPolicy.read(reader));
        return new JointDraft(
                body, policy, version == AssetTransaction.CHANGE_VERSION ? JointPolicy.read(reader) : null);
    }

    /** The bytes of its transactions without the fields {@code signers} and {@code signatures}. */
    public byte[] toBytes() {
        return new ByteWriter(blank.size())
                .writeBytes(body)
                .writeBytes(tail.policyBytes())
                .toBytes();
    }

    /** What each signer signs. It also identifies the draft in its network. */
    public Hash digest(BlockHash network) {
        return Hash.of(blank.signedMessage(network));
    }

    /** A transaction of the right content and size, whose signatures are zeros. It can be shown and tried out. */
    public Transaction blank() {
        return blank;
    }

    public PublicKey sender() {
        return blank.sender();
    }

    public long nonce() {
        return blank.nonce();
    }

    /** The policy that must be the account's present one. */
    public PolicyRevision policy() {
        return tail.policy();
    }

    /** The policy that replaces it; empty unless this is a change. */
    public Optional<JointPolicy> nextPolicy() {
        return blank.nextPolicy();
    }

    /** The keys that can sign: those of the present policy, and then the others of the next one. */
    public List<SignerKey> keys() {
        return Stream.concat(Stream.of(policy().policy()), nextPolicy().stream())
                .flatMap(policy -> policy.keys().stream())
                .distinct()
                .toList();
    }

    /**
     * Attaches signatures of {@link #digest}. {@link Transaction#isSignedFor} verifies them.
     *
     * @param next those of the next policy; null unless this is a change
     */
    public Transaction signedWith(JointSignatures present, @Nullable JointSignatures next) {
        return Transaction.join(body, new JointTail(tail.revision(), present, next).toBytes());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof JointDraft that && blank.equals(that.blank);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(body);
    }

    @Override
    public String toString() {
        return "JointDraft[" + sender() + ", nonce " + nonce() + "]";
    }
}
