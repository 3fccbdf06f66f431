package dev.rensa.wallet.transfer;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.asset.Obstacle;
import dev.rensa.wallet.key.WalletId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event of a transfer, with the transfer's immutable fields.
 *
 * @param sequence its sequence number, from 1
 * @param name see {@link Notice#name()}
 * @param order for assets that are mined, with the operations of the mined transaction as its plan
 * @param obstacles why a mined transaction lacks lines of a payout
 * @param paid in the states mined and final
 * @param reasonCode why the transfer waits or has ended with this step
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
        String name,
        List<Obstacle> obstacles,
        @Nullable Paid paid,
        @Nullable String reasonCode,
        RequestNote note)
        implements Notice {
    /** The transaction in a block, with the fee that it has paid. */
    public record Paid(TransactionId transaction, Amount fee) {}

    @Override
    public NoticeType type() {
        return NoticeType.of(event.state(), order instanceof Order.Assets);
    }

    @Override
    public @Nullable String traceId() {
        return note.traceId();
    }

    @Override
    public long atMillis() {
        return event.atMillis();
    }
}
