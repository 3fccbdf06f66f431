package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.listing.TransferIndex;
import dev.rensa.wallet.store.record.NetworkNumbers;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.store.search.Conditions;
import dev.rensa.wallet.transfer.Transfer;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds transfers by a prefix of their transactions' ids, and compares the whole id in the row. */
@Singleton
public final class JdbcTransferIndex implements TransferIndex {
    /** The addition keeps the planner from reading all transfers of the network. */
    private static final String OF_NETWORK = " AND network + 0 = " + NetworkNumbers.OF_HASH;

    private final Database database;

    public JdbcTransferIndex(Database database) {
        this.database = database;
    }

    @Override
    public Map<TransactionId, Signed> byTransactions(BlockHash network, Collection<TransactionId> transactions) {
        Set<TransactionId> wanted = Set.copyOf(transactions);
        if (wanted.isEmpty()) {
            return Map.of();
        }
        // One snapshot, so that a transaction is found also while it is replaced.
        return database.inSnapshot(sql -> {
            Map<TransactionId, Signed> found = new HashMap<>();
            for (List<TransactionId> some : Sql.chunks(List.copyOf(wanted))) {
                sql
                        .queryWithFreshPlan(
                                TransferRows.SELECT + " WHERE transaction_prefix IN " + Sql.placeholders(some.size())
                                        + OF_NETWORK,
                                TransferRows::read,
                                some.stream().map(TransferRows::prefix).toList(),
                                network)
                        .stream()
                        .flatMap(JdbcTransferIndex::current)
                        .filter(each -> wanted.contains(each.transaction()))
                        .forEach(each -> found.merge(each.transaction(), each, JdbcTransferIndex::mined));
            }
            for (List<TransactionId> others : Sql.chunks(
                    wanted.stream().filter(id -> !found.containsKey(id)).toList())) {
                sql.queryWithFreshPlan(
                                "SELECT former.transaction_id AS former_id, " + TransferRows.SELECTED
                                        + " FROM replaced_transaction AS former CROSS JOIN sent WHERE id = transfer_id"
                                        + " AND former.transaction_id IN " + Sql.placeholders(others.size())
                                        + OF_NETWORK,
                                row -> signed(
                                        TransactionId.of(row.getBytes("former_id")), null, TransferRows.read(row)),
                                others,
                                network)
                        .forEach(each -> found.put(each.transaction(), each));
            }
            return found;
        });
    }

    @Override
    public List<Signed> byReference(BlockHash network, List<String> wallets, String reference, int limit) {
        Conditions where = new Conditions()
                .and("reference = ? AND transaction_prefix IS NOT NULL" + OF_NETWORK, reference, network)
                .among("wallet_id || ''", wallets);
        return database
                .queryWithFreshPlan(
                        TransferRows.SELECT + where.where() + " ORDER BY id DESC LIMIT " + limit,
                        TransferRows::read,
                        where.parameters())
                .stream()
                .flatMap(JdbcTransferIndex::current)
                .toList();
    }

    @Override
    public boolean addEarlier() {
        List<Transfer> earlier = database.query(
                TransferRows.SELECT + " WHERE transaction_prefix IS NULL AND state = 'final' ORDER BY id DESC LIMIT "
                        + Sql.MAX_LIST,
                TransferRows::read);
        // A row that has changed since it was read may have another transaction.
        if (!earlier.isEmpty()) {
            database.write(sql -> sql.batch(
                    "UPDATE sent SET transaction_prefix = ? WHERE id = ? AND version = ?",
                    earlier,
                    each -> Sql.values(
                            current(each)
                                    .map(it -> TransferRows.prefix(it.transaction()))
                                    .findFirst()
                                    .orElse(0),
                            TransferRows.key(each.id()),
                            each.version())));
        }
        return earlier.size() == Sql.MAX_LIST;
    }

    /** A transfer that has ended unpaid can share its transaction with a later one. */
    private static Signed mined(Signed one, Signed other) {
        return one.height() == null ? other : one;
    }

    private static Stream<Signed> current(Transfer transfer) {
        return Stream.ofNullable(transfer.transaction()).map(each -> signed(each.id(), transfer.height(), transfer));
    }

    private static Signed signed(TransactionId transaction, @Nullable Long height, Transfer transfer) {
        Transfer.Request request = transfer.request();
        return new Signed(
                transaction, height, transfer.id(), transfer.wallet(), request.idempotencyKey(), request.note());
    }
}
