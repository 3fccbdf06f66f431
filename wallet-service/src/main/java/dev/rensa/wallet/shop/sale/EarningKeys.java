package dev.rensa.wallet.shop.sale;

import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import org.jspecify.annotations.Nullable;

/** The idempotency keys of earned points. Signatures depend on their beginnings, so those must never change. */
public final class EarningKeys {

    /** Begins the key of one sale's points. */
    public static final String SINGLE = "earn ";

    /** Begins the key of the points that several sales get with one transfer. */
    public static final String SHARED = "earnings ";

    private static final String FORWARDED = " forwarded ";

    private EarningKeys() {}

    /** Begins the keys of one sale's points that follow a recovery. */
    public static String forwarded(String saleId) {
        return SINGLE + saleId + FORWARDED;
    }

    public static boolean isForwarded(@Nullable String key) {
        return key != null && isSingle(key) && key.contains(FORWARDED);
    }

    /** Cuts the random end off the key of shared or forwarded earnings. Any other key stays as it is. */
    public static String withoutRandomEnd(String key) {
        if (isForwarded(key)) {
            return key.substring(0, key.indexOf(FORWARDED)) + FORWARDED;
        }
        return isShared(key) ? SHARED : key;
    }

    public static boolean isSingle(@Nullable String key) {
        return key != null && key.startsWith(SINGLE);
    }

    public static boolean isShared(@Nullable String key) {
        return key != null && key.startsWith(SHARED);
    }

    /** Whether a transfer gives the points of several sales. It asks the mark, because a network reset removes the key. */
    public static boolean isShared(Transfer transfer) {
        return transfer.order() instanceof Order.Assets assets
                && assets.operations().isSeparable()
                && Marks.ofKey(transfer.wallet(), SHARED)
                        .equals(transfer.request().mark());
    }
}
