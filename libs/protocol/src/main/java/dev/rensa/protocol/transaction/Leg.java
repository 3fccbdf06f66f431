package dev.rensa.protocol.transaction;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.codec.MalformedException;
import dev.rensa.protocol.verdict.RejectionReason;

/**
 * One side of a hold: an amount of coins, or of one asset with one expiry date.
 *
 * @param asset {@link AssetId#ZERO} for coins
 * @param lastDay {@link Day#NEVER} for coins
 * @param amount in mon, or in the asset's smallest unit
 */
public record Leg(AssetId asset, Day lastDay, long amount) {

    /** The price of a hold that has none. */
    public static final Leg NONE = ofCoins(0);

    /**
     * R-O1: coins do not expire, and an amount of 0 has one form.
     *
     * @throws MalformedException if the leg breaks the rule
     */
    public Leg {
        if (amount < 0 || (amount == 0 && !asset.isZero())) {
            throw new MalformedException(RejectionReason.AMOUNT_NOT_POSITIVE, "the amount must be at least 1 unit");
        }
        if (asset.isZero() && !lastDay.isNever()) {
            throw new MalformedException(RejectionReason.INVALID_HOLD, "coins have no expiry date");
        }
    }

    public static Leg ofCoins(long mon) {
        return new Leg(AssetId.ZERO, Day.NEVER, mon);
    }

    static Leg read(ByteReader reader) {
        return new Leg(AssetId.read(reader), Day.read(reader), reader.readU63());
    }

    void write(ByteWriter writer) {
        lastDay.write(writer.writeFixed(asset));
        writer.writeU63(amount);
    }

    public boolean isCoins() {
        return asset.isZero();
    }
}
