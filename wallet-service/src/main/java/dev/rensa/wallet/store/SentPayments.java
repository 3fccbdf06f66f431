package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Lookup;
import dev.rensa.service.database.Row;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.listing.PaymentFilter;
import dev.rensa.wallet.store.packed.PackedPayment;
import dev.rensa.wallet.store.packed.PackedTransfers;
import dev.rensa.wallet.store.packed.PaymentKind;
import dev.rensa.wallet.store.packed.Segments;
import dev.rensa.wallet.store.search.IndexReader;
import dev.rensa.wallet.store.search.PackedSearch;
import dev.rensa.wallet.store.search.TransferSearch;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferState;
import dev.rensa.wallet.transfer.TransferStore.RequestKey;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers every question whose answer can be a final transfer, from the rows and from the packed payments in one
 * snapshot. A lookup that missed a packed idempotency key would pay twice. Thread-safe.
 */
final class SentPayments {

    private static final String SELECT = "SELECT " + TransferRows.SELECTED + " FROM transfer";

    /**
     * Reads the first index entry at or after each key. With an equality condition and no statistics on a new wallet,
     * the planner may choose {@code transfer_by_wallet} and read all of the wallet's transfers for each request.
     */
    private static final String BY_KEYS_IN_POSTGRESQL = "SELECT " + TransferRows.SELECTED + """
         FROM (SELECT ?::bpchar, unnest(?::varchar[]), unnest(?::varchar[])) AS asked (of_network, of_wallet, key),
        LATERAL (SELECT * FROM transfer
            WHERE (network, wallet_id, idempotency_key) >= (of_network, of_wallet, key) AND idempotency_key IS NOT NULL
            ORDER BY network, wallet_id, idempotency_key LIMIT 1) AS nearest
        WHERE network = of_network AND wallet_id = of_wallet AND idempotency_key = key
        """;

    /** Each with the network and a list of transaction ids as its parameters. */
    private static final List<String> BY_IDS = List.of(
            "SELECT former.transaction_id FROM former_transaction AS former JOIN transfer ON id = transfer_id"
                    + " WHERE network = ? AND former.transaction_id IN ",
            "SELECT transaction_id FROM transfer WHERE network = ? AND state IN ('failed', 'replaced', 'expired')"
                    + " AND transaction_id IS NOT NULL AND transaction_id IN ");

    /** Limits the rows that the search for assets reads. */
    private static final int MAX_TRANSFERS = 1_000;

    /** Each sender of these transfers costs one request to a node. */
    private static final int MAX_LATEST_NONCES = 8;

    private final Database database;
    private final Lookup<TransferEvent> events;

    SentPayments(Database database) {
        this.database = database;
        this.events = new Lookup<>(
                database,
                "SELECT transfer_id, version, at, state, actor, cause FROM transfer_event",
                "transfer_id",
                row -> TransferRows.readEvent(Row.of(row)));
    }

    /** Turns some transfers into rows again, so that the caller's transaction can update them. */
    static void unpack(Sql sql, Dialect dialect, List<String> ids) throws SQLException {
        new Segments(sql, dialect).unpack(PaymentKind.TRANSFER, ids);
    }

    /** The same for all transfers of a network. */
    static void unpackAll(Sql sql, Dialect dialect, BlockHash network) throws SQLException {
        new Segments(sql, dialect).unpackNetwork(PaymentKind.TRANSFER, network.toHex());
    }

    Optional<Transfer> find(TransferId id) {
        return unpacked(id)
                .or(() -> database.inSnapshot(sql -> {
                    Optional<PackedPayment> packed = packed(sql).find(id.value());
                    return packed.isPresent()
                            ? Optional.of(TransferRows.of(packed.get().selected()))
                            : unpacked(id);
                }));
    }

    private Optional<Transfer> unpacked(TransferId id) {
        return withFormer(" WHERE id = ?", id.value()).stream().findFirst();
    }

    List<Transfer> findByIdempotencyKeys(BlockHash network, Set<RequestKey> keys) {
        if (keys.isEmpty()) {
            return List.of();
        }
        return database.inSnapshot(sql -> {
            List<Transfer> found = new ArrayList<>();
            for (List<RequestKey> chunk : Sql.chunks(List.copyOf(keys))) {
                found.addAll(unpacked(network, chunk));
            }
            found.addAll(TransferRows.of(packed(sql).byKeys(network.toHex(), keys)));
            return found;
        });
    }

    private List<Transfer> unpacked(BlockHash network, List<RequestKey> keys) {
        if (database.dialect() == Dialect.POSTGRESQL) {
            return database.query(
                    BY_KEYS_IN_POSTGRESQL,
                    TransferRows::read,
                    network.toHex(),
                    keys.stream().map(each -> each.wallet().value()).toArray(String[]::new),
                    keys.stream().map(RequestKey::key).toArray(String[]::new));
        }
        List<Transfer> found = new ArrayList<>();
        byWallet(keys)
                .forEach((wallet, own) -> found.addAll(select(
                        " WHERE network = ? AND wallet_id = ? AND idempotency_key IN " + Sql.placeholders(own.size()),
                        network.toHex(),
                        wallet.value(),
                        own)));
        return found;
    }

    private static Map<WalletId, List<String>> byWallet(Collection<RequestKey> keys) {
        return keys.stream()
                .collect(Collectors.groupingBy(
                        RequestKey::wallet, Collectors.mapping(RequestKey::key, Collectors.toList())));
    }

    Optional<Transfer> lastFinal(BlockHash network, PublicKey sender, long belowNonce) {
        String condition = " WHERE network = ? AND sender = ? AND state = 'final' AND chain = 0 AND nonce < ?"
                + " ORDER BY nonce DESC LIMIT 1";
        return database.inSnapshot(sql -> Stream.concat(
                        withFormer(condition, network.toHex(), sender.toHex(), belowNonce).stream(),
                        TransferRows.of(packed(sql).last(network.toHex(), sender.toHex(), belowNonce).stream()
                                        .toList())
                                .stream())
                .max(Comparator.comparing(transfer -> Objects.requireNonNull(transfer.nonce()))));
    }

    Map<PublicKey, FollowedBlock> lastFinalBlocks(BlockHash network, List<PublicKey> senders) {
        List<Paid> found = new ArrayList<>();
        for (List<String> chunk :
                Sql.chunks(senders.stream().map(PublicKey::toHex).toList())) {
            found.addAll(database.inSnapshot(sql -> lastPaid(sql, network, chunk)));
        }
        return found.stream()
                .sorted(Comparator.comparingLong(Paid::nonce))
                .collect(Collectors.toMap(it -> PublicKey.fromHex(it.sender()), Paid::block, (_, later) -> later));
    }

    private record Paid(String sender, long nonce, FollowedBlock block) {

        static Paid of(Row row) throws SQLException {
            FollowedBlock block = new FollowedBlock(row.number("height"), BlockHash.fromHex(row.text("block")));
            return new Paid(row.text("sender"), row.number("nonce"), block);
        }
    }

    /** The last row of each sender, and its last packed transfer. */
    private List<Paid> lastPaid(Sql sql, BlockHash network, List<String> senders) throws SQLException {
        List<Paid> found = new ArrayList<>(sql.queryWithFreshPlan(
                "SELECT sender, nonce, height, block FROM transfer WHERE id IN (SELECT (SELECT id FROM transfer"
                        + " WHERE network = ? AND sender = wanted.column1 AND state = 'final' AND chain = 0"
                        + " ORDER BY nonce DESC LIMIT 1) FROM (VALUES (?)" + ", (?)".repeat(senders.size() - 1)
                        + ") AS wanted)",
                row -> Paid.of(Row.of(row)),
                network.toHex(),
                senders));
        for (Row row : packed(sql).lastOfEach(network.toHex(), senders)) {
            found.add(Paid.of(row));
        }
        return found;
    }

    List<Transfer> finalAbove(BlockHash network, long height) {
        return database.inSnapshot(sql -> Stream.concat(
                        withFormer(" WHERE network = ? AND state = 'final' AND height > ?", network.toHex(), height)
                                .stream(),
                        TransferRows.of(packed(sql).above(network.toHex(), height)).stream())
                .sorted(Comparator.comparing(Transfer::id))
                .toList());
    }

    List<TransferEvent> history(TransferId id) {
        List<TransferEvent> rows = events.rows(id.value());
        List<TransferEvent> all = rows.isEmpty() ? packedHistory(id) : rows;
        return all.stream()
                .sorted(Comparator.comparingInt(TransferEvent::version))
                .toList();
    }

    /** It reads the rows again, because the transfer may have been unpacked meanwhile. */
    private List<TransferEvent> packedHistory(TransferId id) {
        return database.inSnapshot(sql -> {
            List<TransferEvent> found = new ArrayList<>();
            for (Row row :
                    packed(sql).find(id.value()).map(PackedPayment::events).orElse(List.of())) {
                found.add(TransferRows.readEvent(row));
            }
            return found.isEmpty() ? events.rows(id.value()) : found;
        });
    }

    long nonceAfterFinal(BlockHash network, PublicKey sender) {
        return database.inSnapshot(sql -> Math.max(
                sql.number(
                        "SELECT nonce + 1 FROM transfer WHERE network = ? AND sender = ? AND state = 'final'"
                                + " AND chain = 0 ORDER BY nonce DESC LIMIT 1",
                        network.toHex(),
                        sender.toHex()),
                packed(sql)
                        .last(network.toHex(), sender.toHex(), Long.MAX_VALUE)
                        .map(row -> row.number("nonce") + 1)
                        .orElse(0L)));
    }

    Set<TransferId> endedAmong(Collection<TransferId> transfers) {
        List<String> ids = transfers.stream().map(TransferId::value).toList();
        return database.inSnapshot(sql -> {
            Set<String> withoutRow = new HashSet<>(ids);
            List<String> ended = new ArrayList<>();
            for (List<String> chunk : Sql.chunks(ids)) {
                sql.forEach(
                        "SELECT id, state FROM transfer WHERE id IN " + Sql.placeholders(chunk.size()),
                        row -> {
                            withoutRow.remove(row.getString(1));
                            if (!TransferState.ofCode(row.getString(2)).isOpen()) {
                                ended.add(row.getString(1));
                            }
                        },
                        chunk);
            }
            ended.addAll(packed(sql).among(withoutRow));
            return ended.stream().map(TransferId::new).collect(Collectors.toSet());
        });
    }

    List<AssetId> usedAssets(BlockHash network, WalletId wallet, int limit) {
        return database.inSnapshot(sql -> {
            PackedTransfers packed = packed(sql);
            NavigableMap<String, List<String>> assets = new TreeMap<>(Comparator.reverseOrder());
            sql.forEach(
                    "SELECT DISTINCT transfer_id, asset FROM transfer_operation WHERE transfer_id IN (SELECT id FROM transfer"
                            + " WHERE network = ? AND wallet_id = ? AND kind = ? ORDER BY id DESC LIMIT ?)",
                    row -> assets.computeIfAbsent(row.getString(1), _ -> new ArrayList<>())
                            .add(row.getString(2)),
                    network.toHex(),
                    wallet.value(),
                    Transfer.ASSETS,
                    MAX_TRANSFERS);
            Set<Long> seen = new HashSet<>();
            for (PackedTransfers.AssetUse use : packed.assetUses(network.toHex(), wallet.value(), MAX_TRANSFERS)) {
                assets.put(use.entry().id(), seen.add(use.asset()) ? List.of(packed.assetOf(use)) : List.of());
            }
            return assets.values().stream()
                    .limit(MAX_TRANSFERS)
                    .flatMap(List::stream)
                    .distinct()
                    .limit(limit)
                    .map(AssetId::fromHex)
                    .toList();
        });
    }

    List<Transfer> search(
            PaymentFilter filter,
            @Nullable String idempotencyKey,
            boolean withPayouts,
            @Nullable TransferId before,
            int limit) {
        String below = before == null ? TransferRows.ABOVE_ALL_IDS : before.value();
        return database.snapshot(sql -> {
            IndexReader reader = new IndexReader(sql, database.dialect());
            List<String> ids = new TransferSearch(reader, filter, idempotencyKey, withPayouts).ids(below, limit);
            List<Transfer> found =
                    new ArrayList<>(reader.rows(SELECT + " WHERE id", List.of(), ids, TransferRows::read));
            String last = ids.size() < limit ? null : ids.getLast();
            for (PackedPayment each : new PackedSearch(reader, segments(sql), filter, PaymentKind.TRANSFER)
                    .transfers(idempotencyKey, below, last, limit)) {
                found.add(TransferRows.of(each.selected()));
            }
            return found.stream()
                    .sorted(Comparator.comparing(Transfer::id).reversed())
                    .limit(limit)
                    .toList();
        });
    }

    /** The transactions that belong to no transfer. */
    List<Transaction> withoutTransfer(BlockHash network, List<Transaction> transactions) {
        return database.inSnapshot(sql -> {
            Set<String> recorded = new HashSet<>(
                    byNonces(network, transactions, "transaction_id", row -> String.valueOf(row.getString(1))));
            List<String> others = transactions.stream()
                    .map(each -> each.id().toHex())
                    .filter(id -> !recorded.contains(id))
                    .toList();
            BY_IDS.forEach(query -> recorded.addAll(database.textsAmong(query, List.of(network.toHex()), others)));
            List<Transaction> forgotten = new ArrayList<>();
            for (Transaction each : transactions) {
                if (!recorded.contains(each.id().toHex()) && !packed(sql).has(network.toHex(), each)) {
                    forgotten.add(each);
                }
            }
            return forgotten;
        });
    }

    /** The open and the unpacked final transfers whose nonces lie among those of some transactions. */
    List<Transfer> withNoncesOf(BlockHash network, List<Transaction> transactions) {
        return FormerTransactions.read(
                database, byNonces(network, transactions, TransferRows.SELECTED, TransferRows::read));
    }

    private <T> List<T> byNonces(
            BlockHash network, List<Transaction> transactions, String columns, Sql.RowMapper<T> mapper) {
        // One statement, so that a transfer is found also while it becomes final.
        String both = """
            SELECT %1$s FROM %2$s WHERE network = ? AND sender = payer
                AND nonce BETWEEN low AND high AND state IN ('reserved', 'signed', 'submitted', 'mined')
            UNION ALL SELECT %1$s FROM %2$s WHERE network = ? AND sender = payer
                AND nonce BETWEEN low AND high AND state = 'final'
            """;
        // Both forms force one lookup per sender. A free choice of the join could read every final transfer.
        String query = database.dialect() == Dialect.POSTGRESQL
                ? "SELECT found.* FROM wanted, LATERAL (" + both.formatted(columns, "transfer") + " OFFSET 0) found"
                : both.formatted(columns, "wanted CROSS JOIN transfer");
        List<List<Object>> ranges = new ArrayList<>();
        transactions.stream()
                .collect(Collectors.groupingBy(Transaction::sender, Collectors.summarizingLong(Transaction::nonce)))
                .forEach((sender, nonces) -> ranges.add(List.of(sender.toHex(), nonces.getMin(), nonces.getMax())));
        List<T> rows = new ArrayList<>();
        for (List<List<Object>> chunk : Sql.chunks(ranges)) {
            String wanted = "WITH wanted (payer, low, high) AS (VALUES (?, ?, ?)"
                    + ", (?, ?, ?)".repeat(chunk.size() - 1) + ") ";
            // A plan that PostgreSQL stored while the table was small may use the wrong index.
            rows.addAll(database.inSnapshot(
                    sql -> sql.queryWithFreshPlan(wanted + query, mapper, chunk, network.toHex(), network.toHex())));
        }
        return rows;
    }

    /** The highest block up to a height that has a final transfer. */
    Optional<FollowedBlock> highestBlockUpTo(BlockHash network, long height) {
        return database.inSnapshot(sql -> FollowedBlockRows.highest(
                sql,
                "transfer WHERE state = 'final'",
                segments(sql).highestUpTo(PaymentKind.TRANSFER, network.toHex(), height),
                network,
                height));
    }

    Map<PublicKey, Long> latestNonces(BlockHash network, long height) {
        return database.inSnapshot(sql -> {
            Map<PublicKey, Long> nonces = new HashMap<>();
            sql.forEach(
                    "SELECT sender, nonce FROM transfer WHERE state = 'final' AND chain = 0 AND network = ?"
                            + " AND height <= ? ORDER BY height DESC LIMIT " + MAX_LATEST_NONCES,
                    row -> nonces.merge(PublicKey.fromHex(row.getString(1)), row.getLong(2), Math::max),
                    network.toHex(),
                    height);
            for (Row row : segments(sql).highestUpTo(PaymentKind.TRANSFER, network.toHex(), height)) {
                nonces.merge(PublicKey.fromHex(row.text("sender")), row.number("nonce"), Math::max);
            }
            return nonces;
        });
    }

    /** Reads only rows. Other classes may use it only for transfers that are not final. */
    List<Transfer> select(String condition, Object... parameters) {
        return database.query(SELECT + condition, TransferRows::read, parameters);
    }

    /** The same, with the transactions that the transfers replaced. */
    List<Transfer> withFormer(String condition, Object... parameters) {
        return FormerTransactions.read(database, select(condition, parameters));
    }

    private PackedTransfers packed(Sql sql) {
        return new PackedTransfers(sql, database.dialect());
    }

    private Segments segments(Sql sql) {
        return new Segments(sql, database.dialect());
    }
}
