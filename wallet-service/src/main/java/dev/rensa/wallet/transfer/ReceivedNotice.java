package dev.rensa.wallet.transfer;

import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.HoldIncome;
import dev.rensa.wallet.received.ReceivedPayment;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A step of a received payment.
 *
 * @param payment as it stood after this step
 * @param name see {@link Notice#name()}
 */
public record ReceivedNotice(long sequence, long atMillis, ReceivedPayment payment, String name) implements Notice {

    @Override
    public NoticeType type() {
        return NoticeType.of(payment.state(), payment.assets() != null);
    }

    public WalletId wallet() {
        return payment.wallet();
    }

    /** Whether it announces coins that a listener to these types credits from the event of their take. */
    public boolean isToldByTake(Set<NoticeType> types) {
        HoldIncome from = payment.fromHold();
        return from != null && payment.assets() == null && isToldByTake(from.origin(), types);
    }

    /** The same for coins of an origin, which is null for other coins. */
    public static boolean isToldByTake(HoldIncome.@Nullable Origin origin, Set<NoticeType> types) {
        return switch (origin) {
            case TAKE -> types.contains(NoticeType.ASSET_TRANSFER_FINAL);
            case PRICE -> types.contains(NoticeType.ASSET_RECEIVED_FINAL);
            case WATCHED_TAKE -> false;
            case null -> false;
        };
    }
}
