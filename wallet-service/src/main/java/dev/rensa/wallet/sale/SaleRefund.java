package dev.rensa.wallet.sale;

import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One undoing of a sale, or of a part of it.
 *
 * @param id 16 digits of the sale's id, and 16 of the hash of the request's key
 * @param request the amounts as the client gave them; null if the refund was found on the chain
 * @param refunded spent points that return to the card
 * @param takenBack earned points that the card loses
 * @param kept earned points that could not be taken back
 */
public record SaleRefund(
        String id,
        Day day,
        long atMillis,
        @Nullable String request,
        long refunded,
        long takenBack,
        long kept,
        SaleStep step) {

    private static final int HALF = 16;

    /** The derivation must never change, because memos on the chain contain it. */
    static String id(Sale sale, String key) {
        byte[] hash = Sha256.taggedHash("rensa/refund", key.getBytes(StandardCharsets.UTF_8));
        return sale.terms().id().substring(0, HALF) + HexFormat.of().formatHex(hash, 0, HALF / 2);
    }

    /** The memo of a refund's operations. */
    static String memo(Sale sale, String id) {
        return sale.terms().order() + " " + id;
    }

    /** The id in a memo, if it is that of a refund of this sale. */
    static Optional<String> idIn(String memo, Sale sale) {
        String id = memo.substring(memo.lastIndexOf(' ') + 1);
        return id.length() == 2 * HALF && id.regionMatches(0, sale.terms().id(), 0, HALF)
                ? Optional.of(id)
                : Optional.empty();
    }

    SaleRefund with(SaleStep other) {
        return new SaleRefund(id, day, atMillis, request, refunded, takenBack, kept, other);
    }
}
