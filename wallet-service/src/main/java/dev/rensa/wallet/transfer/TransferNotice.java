package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.key.WalletId;
import org.jspecify.annotations.Nullable;

/**
 * An event of a transfer, with the transfer's immutable fields.
 *
 * @param sequence its sequence number, from 1
 * @param name see {@link Notice#name()}
 */
public record TransferNotice(
        long sequence,
        TransferEvent event,
        BlockHash network,
        WalletId wallet,
        int account,
        PublicKey sender,
        String kind,
        Order order,
        @Nullable String idempotencyKey,
        String name)
        implements Notice {

    @Override
    public NoticeType type() {
        return NoticeType.of(event.state());
    }

    @Override
    public long atMillis() {
        return event.atMillis();
    }
}
