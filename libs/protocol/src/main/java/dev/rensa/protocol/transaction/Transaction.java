package dev.rensa.protocol.transaction;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Schnorr;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.crypto.SignatureVerifier;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * A signed transaction. It keeps the bytes it was read from, so that hashing, relaying and storing it never encodes it
 * again.
 *
 * <p>An instance is always well-formed. {@link #isSignedFor} checks the signature, and the node checks the transaction
 * against the chain's rules and state.
 */
public abstract sealed class Transaction permits CoinTransaction, AssetTransaction {

    /** Bytes of the smallest transaction of any version: one without operations. */
    public static final int SMALLEST_BYTES = AssetBody.FIXED_BYTES;

    /** Bytes of the largest transaction with a single signature. */
    public static final int LARGEST_BYTES = SMALLEST_BYTES + AssetBody.MAX_LENGTH;

    /** Bytes of the largest transaction of a joint account. */
    public static final int LARGEST_JOINT_BYTES = LARGEST_BYTES - Signature.LENGTH + JointTail.MAX_BYTES;

    private final byte[] encoded;
    private final TransactionId id;
    private final @Nullable JointTail joint;

    Transaction(byte[] encoded, @Nullable JointTail joint) {
        this.joint = joint;
        this.encoded = encoded;
        this.id = TransactionId.of(Sha256.hash(encoded));
    }

    /**
     * Decodes exactly one transaction.
     *
     * @throws MalformedException if the form is not canonical
     */
    public static Transaction decode(byte[] bytes) {
        return ByteReader.decodeAll(bytes, Transaction::read);
    }

    /**
     * Reads one transaction; bytes may follow it.
     *
     * @throws MalformedException if the form is not canonical
     */
    public static Transaction read(ByteReader reader) {
        int start = reader.position();
        // R-T1: the version is known.
        int version = reader.readU8();
        return switch (version) {
            case CoinTransaction.VERSION, CoinTransaction.JOINT_VERSION, CoinTransaction.REVISED_VERSION -> {
                TransferBody body = TransferBody.read(reader);
                JointTail joint = readSignatures(reader, version, body.sender());
                yield new CoinTransaction(body, reader.copyFrom(start), joint);
            }
            case AssetTransaction.VERSION,
                    AssetTransaction.JOINT_VERSION,
                    AssetTransaction.REVISED_VERSION,
                    AssetTransaction.CHANGE_VERSION -> {
                AssetBody body = AssetBody.read(reader);
                // R-J8: signers read a change as a whole, so nothing can hide beside it.
                if (version == AssetTransaction.CHANGE_VERSION
                        && !body.operations().isEmpty()) {
                    throw new MalformedException(RejectionReason.MALFORMED, "a change of the policy has no operations");
                }
                JointTail joint = readSignatures(reader, version, body.sender());
                yield new AssetTransaction(body, reader.copyFrom(start), joint);
            }
            default ->
                throw new MalformedException(
                        RejectionReason.UNKNOWN_VERSION,
                        "transaction version " + version + " is unknown; coins use version 1 and assets version 2,"
                                + " or 3 to 7 from a joint account");
        };
    }

    /** Returns null after the single signature of an ordinary account. */
    private static @Nullable JointTail readSignatures(ByteReader reader, int version, PublicKey sender) {
        if (JointTail.follows(version)) {
            return JointTail.read(reader, version, sender);
        }
        reader.skip(Signature.LENGTH);
        return null;
    }

    /** Appends the signature or signatures to the bytes before them, and decodes the result. */
    static Transaction join(byte[] unsigned, byte[] signatures) {
        return decode(new ByteWriter(unsigned.length + signatures.length)
                .writeBytes(unsigned)
                .writeBytes(signatures)
                .toBytes());
    }

    /**
     * How many bytes the transaction at an offset takes, whether its other fields are right or not.
     *
     * @return empty if its version is unknown, a length is out of bounds, or if it goes beyond the array's end
     */
    public static OptionalInt sizeAt(byte[] bytes, int offset) {
        if (bytes.length - offset < SMALLEST_BYTES) {
            return OptionalInt.empty();
        }
        OptionalInt unsigned = switch (bytes[offset]) {
            case CoinTransaction.VERSION, CoinTransaction.JOINT_VERSION, CoinTransaction.REVISED_VERSION ->
                TransferBody.unsignedSizeAt(bytes, offset);
            case AssetTransaction.VERSION,
                    AssetTransaction.JOINT_VERSION,
                    AssetTransaction.REVISED_VERSION,
                    AssetTransaction.CHANGE_VERSION -> AssetBody.unsignedSizeAt(bytes, offset);
            default -> OptionalInt.empty();
        };
        if (unsigned.isEmpty()) {
            return unsigned;
        }
        int end = offset + unsigned.getAsInt();
        OptionalInt signatures = JointTail.follows(bytes[offset])
                ? JointTail.sizeAt(bytes, end, bytes[offset])
                : OptionalInt.of(Signature.LENGTH);
        return signatures.isPresent() && signatures.getAsInt() <= bytes.length - end
                ? OptionalInt.of(unsigned.getAsInt() + signatures.getAsInt())
                : OptionalInt.empty();
    }

    public final void write(ByteWriter writer) {
        writer.writeBytes(encoded);
    }

    /** A copy of the canonical bytes. */
    public final byte[] toBytes() {
        return encoded.clone();
    }

    /** Length of the canonical bytes. */
    public final int size() {
        return encoded.length;
    }

    public final TransactionId id() {
        return id;
    }

    public abstract int networkId();

    public abstract PublicKey sender();

    public abstract long nonce();

    public abstract Amount fee();

    /** The coins that the sender's balance must cover, the fee included. */
    public abstract Amount cost();

    /** Whether it is too late for a block with this height and time. */
    public abstract boolean isExpiredAt(long height, long timeMillis);

    /** Its deadline in words, such as {@code height 120}. */
    public abstract String deadline();

    /** The policy and the signatures, if the sender is a joint account. */
    public final Optional<JointSignatures> joint() {
        return Optional.ofNullable(joint).map(JointTail::present);
    }

    /** The policy under which a joint account has signed it. R-J7 demands that it is the present one. */
    public final Optional<PolicyRevision> policy() {
        return Optional.ofNullable(joint).map(JointTail::policy);
    }

    /** The next policy and the signatures of its keys, if the transaction changes its sender's policy. */
    public final Optional<JointSignatures> nextSigners() {
        return Optional.ofNullable(joint).map(JointTail::next);
    }

    /** That policy alone. */
    public final Optional<JointPolicy> nextPolicy() {
        return nextSigners().map(JointSignatures::policy);
    }

    /** Whether it does nothing but use its nonce and pay its fee. */
    public final boolean isCancellation() {
        return this instanceof AssetTransaction assets
                && assets.operations().isEmpty()
                && nextSigners().isEmpty();
    }

    /** The last 64 bytes: the sender's signature, or that of a joint account's last signer. */
    public final Signature signature() {
        return Signature.of(encoded, encoded.length - Signature.LENGTH);
    }

    /**
     * Whether the sender signed this for the network whose block 0 has the given hash. The expensive part of
     * validation. Under a later policy of a joint account, only R-J7 shows that the signers are the sender's.
     */
    public final boolean isSignedFor(BlockHash network) {
        return isSignedFor(network, Schnorr::verify);
    }

    /** R-T8: checks the signature, or those of a joint account, with the given verifier. */
    public final boolean isSignedFor(BlockHash network, SignatureVerifier verifier) {
        return joint == null
                ? verifier.verify(sender(), signedMessage(network), signature())
                : joint.isValidFor(signedMessage(network), verifier);
    }

    /** The 32 bytes that its signature covers. */
    public final byte[] signedMessage(BlockHash network) {
        return joint == null
                ? TransactionDigest.message(network, encoded, encoded.length - Signature.LENGTH)
                : TransactionDigest.message(network, versionAndBody(), joint.signedBytes());
    }

    final byte[] versionAndBody() {
        return Arrays.copyOf(encoded, encoded.length - (joint == null ? Signature.LENGTH : joint.size()));
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof Transaction that && Arrays.equals(encoded, that.encoded);
    }

    @Override
    public final int hashCode() {
        return id.hashCode();
    }

    @Override
    public final String toString() {
        return "Transaction[" + id + "]";
    }
}
