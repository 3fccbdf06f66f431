package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The lists of sent and received payments. */
@Singleton
public final class JdbcPaymentLists implements PaymentLists {

    private final SentPayments sent;
    private final ReceivedPayments received;

    public JdbcPaymentLists(Database database) {
        this.sent = new SentPayments(database);
        this.received = new ReceivedPayments(database);
    }

    @Override
    public List<Transfer> transfers(
            PaymentFilter filter,
            @Nullable String idempotencyKey,
            boolean withPayouts,
            @Nullable TransferId before,
            int limit) {
        return sent.search(filter, idempotencyKey, withPayouts, before, limit);
    }

    @Override
    public List<ReceivedPayment> received(
            PaymentFilter filter, @Nullable PublicKey account, @Nullable ReceivedPayment before, int limit) {
        return received.search(filter, account, before, limit);
    }

    @Override
    public Optional<ReceivedPayment> findReceived(BlockHash network, Hash id) {
        return received.find(network, id);
    }

    @Override
    public List<AssetId> usedAssets(BlockHash network, WalletId wallet, int limit) {
        return sent.usedAssets(network, wallet, limit);
    }
}
