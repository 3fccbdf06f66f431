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
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Arrays;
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

    /** Bytes of the largest transaction of any version. */
    public static final int LARGEST_BYTES = SMALLEST_BYTES + AssetBody.MAX_OPERATIONS * AssetOperation.MAX_BYTES;

    private final byte[] encoded;
    private final TransactionId id;

    Transaction(byte[] encoded) {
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
            case CoinTransaction.VERSION -> new CoinTransaction(TransferBody.read(reader), signed(reader, start));
            case AssetTransaction.VERSION -> new AssetTransaction(AssetBody.read(reader), signed(reader, start));
            default ->
                throw new MalformedException(
                        RejectionReason.UNKNOWN_VERSION,
                        "transaction version " + version + " is unknown; coins use version 1 and assets version 2");
        };
    }

    private static byte[] signed(ByteReader reader, int start) {
        reader.skip(Signature.LENGTH);
        return reader.copyFrom(start);
    }

    /** Appends the signature to the bytes before it, and decodes the result. */
    static Transaction join(byte[] unsigned, Signature signature) {
        return decode(new ByteWriter(unsigned.length + Signature.LENGTH)
                .writeBytes(unsigned)
                .writeBytes(signature.toBytes())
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
        return switch (bytes[offset]) {
            case CoinTransaction.VERSION -> TransferBody.sizeAt(bytes, offset);
            case AssetTransaction.VERSION -> AssetBody.sizeAt(bytes, offset);
            default -> OptionalInt.empty();
        };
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

    public final Signature signature() {
        return Signature.of(encoded, encoded.length - Signature.LENGTH);
    }

    /**
     * Whether the sender signed this for the network whose block 0 has the given hash. The expensive part of
     * validation.
     */
    public final boolean isSignedFor(BlockHash network) {
        return isSignedFor(network, Schnorr::verify);
    }

    /** R-T8: checks the signature with the given verifier. */
    public final boolean isSignedFor(BlockHash network, SignatureVerifier verifier) {
        return verifier.verify(sender(), signedMessage(network), signature());
    }

    /** The 32 bytes that its signature covers. */
    public final byte[] signedMessage(BlockHash network) {
        return TransactionDigest.message(network, encoded, encoded.length - Signature.LENGTH);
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
