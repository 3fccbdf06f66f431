package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.store.record.ReceivedRows;
import dev.rensa.wallet.store.record.TransferFlag;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.store.search.IndexReader;
import dev.rensa.wallet.store.search.ReceivedSearch;
import dev.rensa.wallet.store.search.TransferSearch;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The lists of sent and received payments. */
@Singleton
public final class JdbcPaymentLists implements PaymentLists {

    /** Limits the rows that the search for assets reads. */
    private static final int MAX_TRANSFERS = 1_000;

    private final SentPayments sent;
    private final Database database;

    public JdbcPaymentLists(Database database) {
        this.sent = new SentPayments(database);
        this.database = database;
    }

    @Override
    public List<Transfer> transfers(
            PaymentFilter filter,
            @Nullable String idempotencyKey,
            boolean withPayouts,
            @Nullable TransferId before,
            @Nullable Heights delayed,
            int limit) {
        return database.snapshot(
                sql -> new TransferSearch(new IndexReader(sql, database.dialect()), filter, idempotencyKey, withPayouts)
                        .page(before, delayed, limit));
    }

    @Override
    public boolean isDelayed(TransferId id) {
        String query = "SELECT 1 FROM sent WHERE id = ? AND " + TransferSearch.isDelayedSql(database.dialect());
        return database.number(query, TransferRows.key(id)) == 1;
    }

    @Override
    public boolean lacksTransfers(BlockHash network) {
        return database.number("SELECT 1 FROM unknown_transaction WHERE network = ? LIMIT 1", network.toHex()) == 1;
    }

    @Override
    public List<ReceivedPayment> received(
            PaymentFilter filter, @Nullable PublicKey account, @Nullable ReceivedPayment before, int limit) {
        return database.snapshot(sql ->
                new ReceivedSearch(new IndexReader(sql, database.dialect()), filter, account, before).page(limit));
    }

    @Override
    public Optional<ReceivedPayment> findReceived(BlockHash network, Hash id) {
        return database.first(ReceivedRows.SELECT + ReceivedRows.BY_ID + " = ?", ReceivedRows::read, network, id);
    }

    @Override
    public List<ReceivedPayment> findReceived(BlockHash network, List<Hash> ids) {
        return Sql.chunks(ids).stream()
                .flatMap(some -> database
                        .snapshot(sql -> sql.queryWithFreshPlan(
                                ReceivedRows.SELECT + ReceivedRows.BY_ID + " IN " + Sql.placeholders(some.size()),
                                ReceivedRows::read,
                                network,
                                some))
                        .stream())
                .toList();
    }

    @Override
    public List<AssetId> usedAssets(BlockHash network, WalletId wallet, int limit) {
        record Use(TransferId transfer, AssetId first, boolean hasMore) {}
        return database
                .query(
                        "SELECT id, asset, " + TransferFlag.SEVERAL_ASSETS.isSetSql() + " FROM sent"
                                + SentPayments.OF_NETWORK
                                + " AND wallet_id = ? AND kind = ? AND length(asset) > 1 ORDER BY id DESC LIMIT "
                                + MAX_TRANSFERS,
                        row -> new Use(
                                TransferRows.id(row.getBytes(1)), AssetId.of(row.getBytes(2)), row.getBoolean(3)),
                        network,
                        wallet.value(),
                        Transfer.ASSETS)
                .stream()
                .flatMap(use -> use.hasMore() ? assetsOf(use.transfer()) : Stream.of(use.first()))
                .distinct()
                .limit(limit)
                .toList();
    }

    private Stream<AssetId> assetsOf(TransferId id) {
        return sent.find(id).stream()
                .flatMap(transfer -> ((Order.Assets) transfer.order()).operations().requested().stream())
                .flatMap(operation -> operation.assets().stream());
    }
}
