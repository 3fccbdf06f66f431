package dev.rensa.protocol.api.hold;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.HoldTerms;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Selects open holds, and defines their order. Null stands for any.
 *
 * <ul>
 *   <li>Without an account, holds are ordered by their deadlines.
 *   <li>Those of a payer are ordered by asset, coins first, and then by deadline.
 *   <li>Those of a payee alone are ordered by asset, and then the largest first. Anybody can place holds for an account,
 *       and many small ones must not hide those that matter.
 * </ul>
 *
 * @param asset what is held, {@link AssetId#ZERO} for coins. It needs a payer or a payee
 */
public record HoldQuery(
        @Nullable PublicKey payer,
        @Nullable PublicKey payee,
        @Nullable AssetId asset) {

    public static final HoldQuery ALL = new HoldQuery(null, null, null);

    private static final int MAX_POSITION_BYTES = AssetId.LENGTH + Long.BYTES + Hash.LENGTH;

    /** The value of the parameter {@code after} that begins {@link #ALL} with the deadlines from a time on. */
    public static String fromDeadline(long timeMillis) {
        return HexFormat.of().toHexDigits(timeMillis);
    }

    public boolean matches(HoldTerms terms) {
        return (payer == null || payer.equals(terms.payer()))
                && (payee == null || payee.equals(terms.payee()))
                && (asset == null || asset.equals(terms.held().asset()));
    }

    /** The bytes by which a hold is ordered. In hexadecimal they are the cursor after that hold. */
    public byte[] position(HoldTerms terms) {
        ByteWriter position = new ByteWriter(MAX_POSITION_BYTES);
        if (payer != null || payee != null) {
            position.writeFixed(terms.held().asset());
        }
        boolean isBySize = payer == null && payee != null;
        return position.writeU63(isBySize ? Long.MAX_VALUE - terms.held().amount() : terms.deadlineMillis())
                .writeFixed(terms.id())
                .toBytes();
    }
}
