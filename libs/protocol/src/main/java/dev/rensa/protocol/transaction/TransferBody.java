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
import java.util.OptionalInt;

/**
 * What the sender of a {@link CoinTransaction} signs. {@link #of} and the {@code with…} methods make it, so only
 * callers that use an optional field name it.
 *
 * @param networkId the first four bytes of block 0's hash
 * @param sender the account that pays amount and fee
 * @param nonce how many transactions this sender has made before, from 0
 * @param recipient the account that receives the amount
 * @param amount at least 1 mon
 * @param fee goes to the miner
 * @param validUntil the last height at which it may be mined; 0 means always
 * @param memo at most 256 bytes of UTF-8
 */
public record TransferBody(
        int networkId,
        PublicKey sender,
        long nonce,
        PublicKey recipient,
        Amount amount,
        Amount fee,
        long validUntil,
        String memo) {

    private static final int MEMO_LENGTH_OFFSET = 101;

    /** Reads the fields between the version and the signature. */
    static TransferBody read(ByteReader reader) {
        int networkId = reader.readInt();
        PublicKey sender = reader.readFixed(PublicKey.LENGTH, PublicKey::of);
        long nonce = reader.readU63();
        PublicKey recipient = reader.readFixed(PublicKey.LENGTH, PublicKey::of);
        Amount amount = Amount.ofMon(reader.readU63());
        // R-T4: the amount is positive, and amount and fee have a sum.
        if (amount.isZero()) {
            throw new MalformedException(RejectionReason.AMOUNT_NOT_POSITIVE, "the amount must be at least 1 mon");
        }
        Amount fee = Amount.ofMon(reader.readU63());
        if (amount.mon() > Long.MAX_VALUE - fee.mon()) {
            throw new MalformedException(
                    RejectionReason.AMOUNT_OUT_OF_RANGE, "amount and fee together exceed 2^63 - 1 mon");
        }
        return new TransferBody(networkId, sender, nonce, recipient, amount, fee, reader.readU63(), Memo.read(reader));
    }

    /** The bytes before the signature. Empty if a length is out of bounds. */
    static OptionalInt unsignedSizeAt(byte[] bytes, int offset) {
        int at = offset + MEMO_LENGTH_OFFSET;
        int size = CoinTransaction.MIN_BYTES
                + ((Byte.toUnsignedInt(bytes[at]) << Byte.SIZE) | Byte.toUnsignedInt(bytes[at + 1]));
        return size > CoinTransaction.MAX_BYTES ? OptionalInt.empty() : OptionalInt.of(size - Signature.LENGTH);
    }

    /** A transfer without fee and memo that never expires. */
    public static TransferBody of(int networkId, PublicKey sender, long nonce, PublicKey recipient, Amount amount) {
        return new TransferBody(networkId, sender, nonce, recipient, amount, Amount.ZERO, 0, "");
    }

    /** The same with another fee. */
    public TransferBody withFee(Amount newFee) {
        return new TransferBody(networkId, sender, nonce, recipient, amount, newFee, validUntil, memo);
    }

    /** The same with another last height at which it may be mined; 0 means always. */
    public TransferBody withValidUntil(long height) {
        return new TransferBody(networkId, sender, nonce, recipient, amount, fee, height, memo);
    }

    /** The same with another memo, of at most 256 bytes of UTF-8. */
    public TransferBody withMemo(String newMemo) {
        return new TransferBody(networkId, sender, nonce, recipient, amount, fee, validUntil, newMemo);
    }

    /**
     * Signs it for the network whose block 0 has the given hash.
     *
     * @param auxiliaryRandomness 32 bytes. BIP-340 recommends fresh ones against side channels, and is safe with any.
     *     The same bytes give the same transaction
     */
    public CoinTransaction sign(PrivateKey key, BlockHash network, byte[] auxiliaryRandomness) {
        byte[] unsigned = encode(CoinTransaction.VERSION);
        return (CoinTransaction) Transaction.join(
                unsigned,
                TransactionDigest.sign(key, network, unsigned, auxiliaryRandomness)
                        .toBytes());
    }

    /**
     * Attaches an externally created signature. {@link Transaction#isSignedFor} verifies it.
     *
     * @throws MalformedException if a field breaks a rule of form
     */
    public CoinTransaction withSignature(Signature signature) {
        return (CoinTransaction) Transaction.join(encode(CoinTransaction.VERSION), signature.toBytes());
    }

    /** The 32 bytes that the signers of a joint account sign. */
    public byte[] jointDigest(BlockHash network) {
        byte[] unsigned = encode(CoinTransaction.JOINT_VERSION);
        return TransactionDigest.message(network, unsigned, unsigned.length);
    }

    /**
     * Attaches signatures of {@link #jointDigest}. {@link Transaction#isSignedFor} verifies them.
     *
     * @throws MalformedException if a field breaks a rule of form, or the policy is not the sender's
     */
    public CoinTransaction withSignatures(JointSignatures signatures) {
        return (CoinTransaction) Transaction.join(encode(CoinTransaction.JOINT_VERSION), signatures.toBytes());
    }

    byte[] encode(int version) {
        byte[] memoBytes = Memo.encode(memo);
        return new ByteWriter(CoinTransaction.MIN_BYTES + memoBytes.length)
                .writeU8(version)
                .writeInt(networkId)
                .writeFixed(sender)
                .writeU63(nonce)
                .writeFixed(recipient)
                .writeU63(amount.mon())
                .writeU63(fee.mon())
                .writeU63(validUntil)
                .writeSized16(memoBytes)
                .toBytes();
    }
}
