package dev.rensa.protocol.transaction;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.verdict.RejectionReason;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a payer has reserved for a payee (docs/internals/protocol-holds.md). Every operation on a hold repeats these terms,
 * so its effects follow without a state. The hold's id is their hash, so no node can misstate them.
 *
 * @param held what the payee may take
 * @param price what the payee must pay for all of it; {@link Leg#NONE} if taking is free
 * @param deadlineMillis the latest time of a block in which the payee may take it
 * @param salt tells apart holds whose other terms are equal
 * @param memo at most {@link #MAX_MEMO_BYTES} bytes of UTF-8
 */
public record HoldTerms(
        PublicKey payer, PublicKey payee, Leg held, Leg price, long deadlineMillis, long salt, String memo)
        implements Comparable<HoldTerms> {

    /** Shorter than other memos, because the state contains it. */
    public static final int MAX_MEMO_BYTES = 64;

    /** 31 days: how far the deadline of a new hold may lie ahead. */
    public static final long MAX_AHEAD_MILLIS = 31 * 86_400_000L;

    private static final int MAX_BYTES = 170 + MAX_MEMO_BYTES;

    /**
     * R-O1: checks the form.
     *
     * @throws MalformedException if the terms break the rule
     */
    public HoldTerms {
        if (held.amount() == 0) {
            throw new MalformedException(RejectionReason.AMOUNT_NOT_POSITIVE, "a hold must hold at least 1 unit");
        }
        if (payer.equals(payee)) {
            throw new MalformedException(RejectionReason.INVALID_HOLD, "payer and payee must be different accounts");
        }
        int memoBytes = memo.getBytes(StandardCharsets.UTF_8).length;
        if (memoBytes > MAX_MEMO_BYTES) {
            throw new MalformedException(
                    RejectionReason.MEMO_TOO_LONG,
                    "the memo takes " + memoBytes + " bytes of UTF-8; the limit for a hold is " + MAX_MEMO_BYTES);
        }
    }

    public static HoldTerms read(ByteReader reader) {
        return new HoldTerms(
                reader.readFixed(PublicKey.LENGTH, PublicKey::of),
                reader.readFixed(PublicKey.LENGTH, PublicKey::of),
                Leg.read(reader),
                Leg.read(reader),
                reader.readU63(),
                reader.readLong(),
                Memo.read(reader));
    }

    public void write(ByteWriter writer) {
        held.write(writer.writeFixed(payer).writeFixed(payee));
        price.write(writer);
        writer.writeU63(deadlineMillis).writeLong(salt).writeSized16(Memo.encode(memo));
    }

    public byte[] toBytes() {
        ByteWriter writer = new ByteWriter(MAX_BYTES);
        write(writer);
        return writer.toBytes();
    }

    public Hash id() {
        return Hash.of(Sha256.taggedHash("rensa/hold", toBytes()));
    }

    /** Whether it is the offer of an exchange. */
    public boolean hasPrice() {
        return price.amount() > 0;
    }

    /** Whether a block with this time is too late for taking it. */
    public boolean isLateAt(long timeMillis) {
        return timeMillis > deadlineMillis;
    }

    /** The assets of both legs, each once. Coins are no asset. */
    public List<AssetId> assets() {
        return Stream.of(held, price)
                .filter(leg -> !leg.isCoins())
                .map(Leg::asset)
                .distinct()
                .toList();
    }

    /** The same terms for the payer's lot with another expiry date. */
    public HoldTerms fromLot(Day lastDay) {
        return new HoldTerms(
                payer, payee, new Leg(held.asset(), lastDay, held.amount()), price, deadlineMillis, salt, memo);
    }

    @Override
    public int compareTo(HoldTerms other) {
        return Arrays.compareUnsigned(toBytes(), other.toBytes());
    }
}
