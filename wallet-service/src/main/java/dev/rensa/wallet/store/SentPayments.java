package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Lookup;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.store.record.NetworkNumbers;
import dev.rensa.wallet.store.record.StoredTransfer;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore.RequestKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The queries for transfers that several stores share, and those by key and by nonce. Thread-safe. */
final class SentPayments {
    /** Its parameter is the network. */
    static final String OF_NETWORK = " WHERE " + NetworkNumbers.MATCHES;

    /** The same for the final transfers of the current chain. */
    static final String FINAL = OF_NETWORK + " AND state = 'final' AND chain = 0";

    /**
     * Reads the first index entry at or after each key. With an equality condition and no statistics on a new wallet,
     * the planner may choose {@code sent_by_wallet} and read all of the wallet's transfers for each request.
     */
    private static final String BY_KEYS_IN_POSTGRESQL = """
        SELECT id FROM (SELECT %s, unnest(?::varchar[]), unnest(?::varchar[])) AS asked (of_network, of_wallet, key),
        LATERAL (SELECT * FROM sent
            WHERE (idempotency_key, wallet_id, network) >= (key, of_wallet, of_network) AND idempotency_key IS NOT NULL
            ORDER BY idempotency_key, wallet_id, network LIMIT 1) AS nearest
        WHERE network = of_network AND wallet_id = of_wallet AND idempotency_key = key
        """.formatted(NetworkNumbers.OF_HASH);

    /** Each with the network and a list of transaction ids as its parameters. */
    private static final List<String> BY_IDS = List.of(
            "SELECT former.transaction_id FROM replaced_transaction AS former CROSS JOIN sent" + OF_NETWORK
                    + " AND id = transfer_id AND former.transaction_id IN ",
            "SELECT transaction_id FROM sent" + OF_NETWORK + " AND " + TransferRows.UNPAID + " AND transaction_id IN ");

    private final Database database;
    private final Lookup<StoredTransfer> stored;

    SentPayments(Database database) {
        this.database = database;
        this.stored = new Lookup<>(
                database,
                "SELECT " + TransferRows.SELECTED + ", lower(hex(id)) AS name FROM sent",
                "id",
                "unhex(?)",
                "name",
                TransferRows::readWithHistory);
    }

    Optional<Transfer> find(TransferId id) {
        return withFormer(" WHERE id = ?", TransferRows.key(id)).stream().findFirst();
    }

    List<Transfer> findAll(List<TransferId> ids) {
        return Sql.chunks(ids.stream().map(TransferRows::key).toList()).stream()
                .flatMap(chunk -> withFormer(" WHERE id IN " + Sql.placeholders(chunk.size()), chunk).stream())
                .toList();
    }

    List<TransferEvent> history(TransferId id) {
        return stored.first(HexFormat.of().formatHex(TransferRows.key(id)))
                .map(StoredTransfer::history)
                .orElse(List.of());
    }

    /** Most keys are new, so the first query reads only ids. */
    List<Transfer> findByIdempotencyKeys(BlockHash network, Set<RequestKey> keys) {
        List<Transfer> found = new ArrayList<>();
        for (List<RequestKey> chunk : Sql.chunks(List.copyOf(keys))) {
            List<byte[]> ids = idsOf(network, chunk);
            if (!ids.isEmpty()) {
                found.addAll(select(" WHERE id IN " + Sql.placeholders(ids.size()), ids));
            }
        }
        return found;
    }

    private List<byte[]> idsOf(BlockHash network, List<RequestKey> keys) {
        if (database.dialect() == Dialect.POSTGRESQL) {
            return database.query(
                    BY_KEYS_IN_POSTGRESQL,
                    row -> row.getBytes(1),
                    network,
                    keys.stream().map(each -> each.wallet().value()).toArray(String[]::new),
                    keys.stream().map(RequestKey::key).toArray(String[]::new));
        }
        return database.inSnapshot(sql -> {
            List<byte[]> ids = new ArrayList<>();
            for (RequestKey each : keys) {
                ids.addAll(sql.query(
                        "SELECT id FROM sent" + OF_NETWORK + " AND wallet_id = ? AND idempotency_key = ?",
                        row -> row.getBytes(1),
                        network,
                        each.wallet().value(),
                        each.key()));
            }
            return ids;
        });
    }

    /** The transactions that belong to no transfer. */
    List<Transaction> withoutTransfer(BlockHash network, List<Transaction> transactions) {
        return database.inSnapshot(sql -> {
            Set<TransactionId> recorded = new HashSet<>();
            byNonces(network, transactions)
                    .forEach(transfer -> transfer.transactions().forEach(each -> recorded.add(each.id())));
            List<TransactionId> others = transactions.stream()
                    .map(Transaction::id)
                    .filter(id -> !recorded.contains(id))
                    .toList();
            for (List<TransactionId> ids : Sql.chunks(others)) {
                for (String query : BY_IDS) {
                    recorded.addAll(sql.query(
                            query + Sql.placeholders(ids.size()),
                            row -> TransactionId.of(row.getBytes(1)),
                            network,
                            ids));
                }
            }
            return transactions.stream()
                    .filter(each -> !recorded.contains(each.id()))
                    .toList();
        });
    }

    /** The open and the final transfers that have the nonces of some transactions. */
    List<Transfer> withNoncesOf(BlockHash network, List<Transaction> transactions) {
        return FormerTransactions.read(database, byNonces(network, transactions));
    }

    private List<Transfer> byNonces(BlockHash network, List<Transaction> transactions) {
        // One statement, so that a transfer is found also while it becomes final.
        String both = """
            SELECT %1$s FROM %2$s AND sender = payer AND nonce = used AND %3$s
            UNION ALL SELECT %1$s FROM %2$s AND sender = payer AND nonce = used AND state = 'final'
            """;
        // Both forms force one lookup per nonce. A free choice of the join could read every final transfer.
        String query = database.dialect() == Dialect.POSTGRESQL
                ? "SELECT found.* FROM wanted, LATERAL ("
                        + both.formatted(TransferRows.SELECTED, "sent" + OF_NETWORK, TransferRows.HOLDS_NONCE)
                        + " OFFSET 0) found"
                : both.formatted(
                        TransferRows.SELECTED, "wanted CROSS JOIN sent" + OF_NETWORK, TransferRows.HOLDS_NONCE);
        List<List<Object>> nonces = transactions.stream()
                .map(each -> List.<Object>of(each.sender(), each.nonce()))
                .distinct()
                .toList();
        List<Transfer> found = new ArrayList<>();
        for (List<List<Object>> chunk : Sql.chunks(nonces)) {
            String wanted = "WITH wanted (payer, used) AS (VALUES (?, ?)" + ", (?, ?)".repeat(chunk.size() - 1) + ") ";
            found.addAll(database.queryWithFreshPlan(wanted + query, TransferRows::read, chunk, network, network));
        }
        return found;
    }

    List<Transfer> select(String condition, Object... parameters) {
        return database.query(TransferRows.SELECT + condition, TransferRows::read, parameters);
    }

    /** The same, with the transactions that the transfers replaced. */
    List<Transfer> withFormer(String condition, Object... parameters) {
        return FormerTransactions.read(database, select(condition, parameters));
    }
}
