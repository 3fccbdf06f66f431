package dev.rensa.wallet.transfer;

import dev.rensa.wallet.received.ReceivedPayment;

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
}
