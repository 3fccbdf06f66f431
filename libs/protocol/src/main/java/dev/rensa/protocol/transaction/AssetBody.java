package dev.rensa.protocol.transaction;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.joint.JointSignatures;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * What the sender of an {@link AssetTransaction} signs.
 *
 * <pre>
 * offset 0    1           5        37      45    53                 61      63
 *        u8   u32         32       u64     u64   u64                u16     operations  64
 *        ver  networkId   sender   nonce   fee   validUntilMillis   length              signature
 * </pre>
 *
 * <p>The length counts the bytes of all operations, so a batch can be split without reading them.
 *
 * @param validUntilMillis the latest time of a block that may contain it; 0 means always
 * @param operations 0 to 100. Without any, the transaction only uses its nonce
 */
public record AssetBody(
        int networkId,
        PublicKey sender,
        long nonce,
        Amount fee,
        long validUntilMillis,
        List<AssetOperation> operations) {

    public static final int MAX_OPERATIONS = 100;

    private static final int LENGTH_OFFSET = 61;

    /** Bytes of a signed transaction without its operations. */
    static final int FIXED_BYTES = LENGTH_OFFSET + Short.BYTES + Signature.LENGTH;

    static final int MAX_LENGTH = MAX_OPERATIONS * AssetOperation.MAX_BYTES;

    /**
     * R-A2: checks the number of operations.
     *
     * @throws MalformedException if there are too many, or their coins and the fee have no sum
     */
    public AssetBody {
        if (operations.size() > MAX_OPERATIONS) {
            throw new MalformedException(
                    RejectionReason.SIZE_LIMIT, "a transaction has at most " + MAX_OPERATIONS + " operations");
        }
        operations = List.copyOf(operations);
        if (coinsSpentBy(operations) > Long.MAX_VALUE - fee.mon()) {
            throw tooManyCoins();
        }
    }

    /**
     * R-O3: the mon that operations take from their sender, for holds and for prices.
     *
     * @throws MalformedException if they exceed 2⁶³ − 1
     */
    public static long coinsSpentBy(List<AssetOperation> operations) {
        long mon = 0;
        for (AssetOperation operation : operations) {
            Leg paid = switch (operation) {
                case HoldOperation.Place it -> it.terms().held();
                case HoldOperation.Take it -> it.terms().price();
                default -> Leg.NONE;
            };
            mon += paid.isCoins() ? paid.amount() : 0;
            if (mon < 0) {
                throw tooManyCoins();
            }
        }
        return mon;
    }

    private static MalformedException tooManyCoins() {
        return new MalformedException(
                RejectionReason.AMOUNT_OUT_OF_RANGE, "the coins and the fee together exceed 2^63 - 1 mon");
    }

    /** A transaction without fee that never expires. */
    public static AssetBody of(int networkId, PublicKey sender, long nonce, List<AssetOperation> operations) {
        return new AssetBody(networkId, sender, nonce, Amount.ZERO, 0, operations);
    }

    public AssetBody withFee(Amount newFee) {
        return new AssetBody(networkId, sender, nonce, newFee, validUntilMillis, operations);
    }

    public AssetBody withValidUntilMillis(long timeMillis) {
        return new AssetBody(networkId, sender, nonce, fee, timeMillis, operations);
    }

    /** Reads the fields between the version and the signature. */
    static AssetBody read(ByteReader reader) {
        return new AssetBody(
                reader.readInt(),
                reader.readFixed(PublicKey.LENGTH, PublicKey::of),
                reader.readU63(),
                Amount.ofMon(reader.readU63()),
                reader.readU63(),
                readOperations(new ByteReader(reader.readSized16(MAX_LENGTH))));
    }

    private static List<AssetOperation> readOperations(ByteReader reader) {
        List<AssetOperation> operations = new ArrayList<>();
        // One too many is enough for the constructor to refuse them.
        while (reader.remaining() > 0 && operations.size() <= MAX_OPERATIONS) {
            try {
                operations.add(OperationCodec.read(reader));
            } catch (MalformedException e) {
                throw new MalformedException(e.rejection().inOperation(operations.size()));
            }
        }
        return operations;
    }

    /** The bytes before the signature. Empty if a length is out of bounds. */
    static OptionalInt unsignedSizeAt(byte[] bytes, int offset) {
        int length = new ByteReader(bytes, offset + LENGTH_OFFSET, Short.BYTES).readU16();
        return length > MAX_LENGTH ? OptionalInt.empty() : OptionalInt.of(LENGTH_OFFSET + Short.BYTES + length);
    }

    /** See {@link TransferBody#sign}. */
    public AssetTransaction sign(PrivateKey key, BlockHash network, byte[] auxiliaryRandomness) {
        byte[] unsigned = encode(AssetTransaction.VERSION);
        return (AssetTransaction) Transaction.join(
                unsigned,
                TransactionDigest.sign(key, network, unsigned, auxiliaryRandomness)
                        .toBytes());
    }

    /**
     * Attaches an externally created signature. {@link Transaction#isSignedFor} verifies it.
     *
     * @throws MalformedException if a field breaks a rule of form
     */
    public AssetTransaction withSignature(Signature signature) {
        return (AssetTransaction) Transaction.join(encode(AssetTransaction.VERSION), signature.toBytes());
    }

    /** The 32 bytes that the signers of a joint account sign. */
    public byte[] jointDigest(BlockHash network) {
        byte[] unsigned = encode(AssetTransaction.JOINT_VERSION);
        return TransactionDigest.message(network, unsigned, unsigned.length);
    }

    /**
     * Attaches signatures of {@link #jointDigest}. {@link Transaction#isSignedFor} verifies them.
     *
     * @throws MalformedException if a field breaks a rule of form, or the policy is not the sender's
     */
    public AssetTransaction withSignatures(JointSignatures signatures) {
        return (AssetTransaction) Transaction.join(encode(AssetTransaction.JOINT_VERSION), signatures.toBytes());
    }

    byte[] encode(int version) {
        ByteWriter all = new ByteWriter(operations.size() * 100);
        operations.forEach(operation -> OperationCodec.write(all, operation));
        return new ByteWriter(FIXED_BYTES + all.length())
                .writeU8(version)
                .writeInt(networkId)
                .writeFixed(sender)
                .writeU63(nonce)
                .writeU63(fee.mon())
                .writeU63(validUntilMillis)
                .writeSized16(all.toBytes())
                .toBytes();
    }
}
