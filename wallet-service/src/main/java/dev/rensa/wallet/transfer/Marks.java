package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.wallet.key.WalletId;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Derives the mark of a request, which is the auxiliary randomness of its signatures (BIP-340). A repeated request has
 * the same mark, also if the database has forgotten it. The derivation must never change.
 */
public final class Marks {

    private static final String TAG = "rensa/request";

    private Marks() {}

    /** The mark of a request. Without an idempotency key a request cannot be repeated, and its id identifies it. */
    public static Hash of(WalletId wallet, @Nullable String idempotencyKey, TransferId id) {
        return idempotencyKey == null ? hash(wallet, "id", id.value()) : ofKey(wallet, idempotencyKey);
    }

    /** Takes the part of the key that {@link RequestMatcher#markedPart} names. */
    public static Hash ofKey(WalletId wallet, String idempotencyKey) {
        return hash(wallet, "key", idempotencyKey);
    }

    /** The mark of a payout's line, counted from 0. */
    public static Hash ofLine(WalletId wallet, String idempotencyKey, int line) {
        return hash(wallet, "line " + line, idempotencyKey);
    }

    private static Hash hash(WalletId wallet, String kind, String name) {
        String text = String.join("\n", wallet.value(), kind, name);
        return Hash.of(Sha256.taggedHash(TAG, text.getBytes(StandardCharsets.UTF_8)));
    }
}
