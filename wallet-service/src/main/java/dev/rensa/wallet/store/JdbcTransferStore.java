package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.database.Dialect;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.Income;
import dev.rensa.wallet.received.SearchProgress;
import dev.rensa.wallet.store.packed.PackedPayment;
import dev.rensa.wallet.store.packed.PackedTransfers;
import dev.rensa.wallet.store.packed.Row;
import dev.rensa.wallet.transfer.Findings;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Transfers, their audit log, and the blocks that were followed. */
@Singleton
public final class JdbcTransferStore implements TransferStore {

    private static final String SELECT = "SELECT " + TransferRows.SELECTED + " FROM transfer";

    private static final String OPEN =
            " WHERE network = ? AND state IN ('requested', 'reserved', 'signed', 'submitted', 'mined')";

    private static final String RESERVING = OPEN + " AND sender = ? AND (nonce IS NULL OR nonce >= ?)";

    private static final String HELD = " AND EXISTS (SELECT 1 FROM lane WHERE lane.network = transfer.network"
            + " AND lane.sender = transfer.sender AND lane.holder = ?)";

    private static final String ENDED =
            " WHERE network = ? AND state IN ('failed', 'replaced', 'expired')" + " AND transaction_id IS NOT NULL";

    /**
     * Reads the first index entry at or after each key. With an equality condition and no statistics on a new wallet,
     * the planner may choose {@code transfer_by_wallet} and read all of the wallet's transfers for each request.
     */
    private static final String BY_KEYS_IN_POSTGRESQL = "SELECT " + TransferRows.SELECTED + """
         FROM (SELECT ?::bpchar, ?, unnest(?::varchar[])) AS asked (of_network, of_wallet, key),
        LATERAL (SELECT * FROM transfer
            WHERE (network, wallet_id, idempotency_key) >= (of_network, of_wallet, key) AND idempotency_key IS NOT NULL
            ORDER BY network, wallet_id, idempotency_key LIMIT 1) AS nearest
        WHERE network = of_network AND wallet_id = of_wallet AND idempotency_key = key
        """;

    private final WalletDatabase database;

    public JdbcTransferStore(WalletDatabase database) {
        this.database = database;
    }

    @Override
    public boolean isApproved(String approval) {
        return JdbcApprovalStore.isApproved(database, approval);
    }

    @Override
    public void record(ReplicaId replica, List<Transition> transitions) {
        database.fence().write(replica, sql -> TransitionWriter.write(sql, database.dialect(), transitions));
    }

    @Override
    public void recordBlocks(
            ReplicaId replica,
            BlockHash network,
            long forkHeight,
            List<FollowedBlock> connected,
            BigInteger bestWork,
            Income income,
            Findings findings,
            List<Transition> transitions) {
        database.fence().write(replica, sql -> {
            FollowedBlockRows.replace(sql, network, forkHeight, connected, bestWork);
            TransitionWriter.write(sql, database.dialect(), transitions);
            new IncomeWriter(sql, database.dialect(), network, income).write(forkHeight, connected);
            if (forkHeight == CHAIN_RESET) {
                FormerChain.leave(sql, database.dialect(), network);
            }
            FormerChain.rejoin(sql, database.dialect(), network, connected);
            JdbcReconciliationStore.write(sql, network, findings);
        });
    }

    @Override
    public void recordFound(
            ReplicaId replica, BlockHash network, Income found, long tipHeight, SearchProgress progress) {
        database.fence()
                .write(
                        replica,
                        sql -> new IncomeWriter(sql, database.dialect(), network, found)
                                .writeFound(tipHeight, progress));
    }

    @Override
    public Optional<Transfer> find(TransferId id) {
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

    @Override
    public List<Transfer> findByIdempotencyKeys(BlockHash network, WalletId wallet, List<String> keys) {
        return database.inSnapshot(sql -> Stream.concat(
                        unpacked(network, wallet, keys).stream(),
                        TransferRows.of(packed(sql).byKeys(network.toHex(), wallet.value(), keys)).stream())
                .toList());
    }

    private List<Transfer> unpacked(BlockHash network, WalletId wallet, List<String> keys) {
        if (database.dialect() == Dialect.POSTGRESQL) {
            return database.query(
                    BY_KEYS_IN_POSTGRESQL,
                    TransferRows::read,
                    network.toHex(),
                    wallet.value(),
                    keys.stream().distinct().toArray(String[]::new));
        }
        List<Transfer> found = new ArrayList<>();
        for (List<String> chunk : Sql.chunks(keys)) {
            found.addAll(select(
                    " WHERE network = ? AND wallet_id = ? AND idempotency_key IN " + Sql.placeholders(chunk.size()),
                    network.toHex(),
                    wallet.value(),
                    chunk));
        }
        return found;
    }

    @Override
    public List<Transfer> open(BlockHash network, ReplicaId holder) {
        return withFormer(OPEN + HELD + " ORDER BY id", network.toHex(), holder.value());
    }

    @Override
    public List<Transfer> open(BlockHash network, PublicKey sender) {
        return withFormer(OPEN + " AND sender = ? ORDER BY id", network.toHex(), sender.toHex());
    }

    @Override
    public List<Transfer> requested(BlockHash network, ReplicaId holder) {
        return select(
                " WHERE network = ? AND state = 'requested' AND COALESCE(reason_code, '') <> ?" + HELD + " ORDER BY id",
                network.toHex(),
                Transfer.RESTORED,
                holder.value());
    }

    @Override
    public long reservedMon(BlockHash network, PublicKey sender, long chainNextNonce) {
        List<Object> account = List.of(network.toHex(), sender.toHex(), chainNextNonce);
        // Sums in two 32-bit halves, because the total can overflow a database integer.
        BigInteger ordered = database.first(
                        "SELECT COALESCE(SUM((amount + fee) / 4294967296), 0), COALESCE(SUM((amount + fee) %"
                                + " 4294967296), 0) FROM transfer" + RESERVING,
                        row -> BigInteger.valueOf(row.getLong(1)).shiftLeft(32).add(BigInteger.valueOf(row.getLong(2))),
                        account)
                .orElse(BigInteger.ZERO);
        BigInteger raised = withFormer(
                        RESERVING + " AND EXISTS (SELECT 1 FROM former_transaction WHERE transfer_id = transfer.id)",
                        account)
                .stream()
                .map(transfer -> BigInteger.valueOf(
                        transfer.cost() - transfer.order().cost().mon()))
                .reduce(BigInteger.ZERO, BigInteger::add);
        return ordered.add(raised).min(BigInteger.valueOf(Long.MAX_VALUE)).longValueExact();
    }

    @Override
    public List<PublicKey> endedSenders(BlockHash network) {
        return database.query(
                "SELECT DISTINCT sender FROM transfer" + ENDED,
                row -> PublicKey.fromHex(row.getString(1)),
                network.toHex());
    }

    @Override
    public Optional<Transfer> findEnded(BlockHash network, TransactionId transaction) {
        String condition = ENDED + " AND (transaction_id = ? OR id IN" + FormerTransactions.HOLDER + ")";
        return withFormer(condition, network.toHex(), transaction.toHex(), transaction.toHex()).stream()
                .findFirst();
    }

    @Override
    public Optional<Transfer> lastFinal(BlockHash network, PublicKey sender, long belowNonce) {
        String condition = " WHERE network = ? AND sender = ? AND state = 'final' AND chain = 0 AND nonce < ?"
                + " ORDER BY nonce DESC LIMIT 1";
        return database.inSnapshot(sql -> Stream.concat(
                        withFormer(condition, network.toHex(), sender.toHex(), belowNonce).stream(),
                        TransferRows.of(packed(sql).last(network.toHex(), sender.toHex(), belowNonce).stream()
                                        .toList())
                                .stream())
                .max(Comparator.comparing(transfer -> Objects.requireNonNull(transfer.nonce()))));
    }

    @Override
    public List<Transfer> finalAbove(BlockHash network, long height) {
        return database.inSnapshot(sql -> Stream.concat(
                        withFormer(" WHERE network = ? AND state = 'final' AND height > ?", network.toHex(), height)
                                .stream(),
                        TransferRows.of(packed(sql).above(network.toHex(), height)).stream())
                .sorted(Comparator.comparing(Transfer::id))
                .toList());
    }

    @Override
    public List<TransferEvent> history(TransferId id) {
        return database.inSnapshot(sql -> {
            List<TransferEvent> events = sql.query(
                    "SELECT transfer_id, version, at, state, actor, cause FROM transfer_event WHERE transfer_id = ?",
                    row -> TransferRows.readEvent(Row.of(row)),
                    id.value());
            if (events.isEmpty()) {
                for (Row row :
                        packed(sql).find(id.value()).map(PackedPayment::events).orElse(List.of())) {
                    events.add(TransferRows.readEvent(row));
                }
            }
            return events.stream()
                    .sorted(Comparator.comparingInt(TransferEvent::version))
                    .toList();
        });
    }

    @Override
    public List<FollowedBlock> followed(BlockHash network) {
        return database.query(
                "SELECT height, hash FROM followed_block WHERE network = ? ORDER BY height",
                FollowedBlockRows::read,
                network.toHex());
    }

    @Override
    public BigInteger bestWork(BlockHash network) {
        return database.first(
                        "SELECT best_work FROM network WHERE hash = ?",
                        row -> new BigInteger(row.getString(1)),
                        network.toHex())
                .orElse(BigInteger.ZERO);
    }

    private PackedTransfers packed(Sql sql) {
        return new PackedTransfers(sql, database.dialect());
    }

    private List<Transfer> select(String condition, Object... parameters) {
        return database.query(SELECT + condition, TransferRows::read, parameters);
    }

    /** Selects transfers with the transactions that they replaced. */
    private List<Transfer> withFormer(String condition, Object... parameters) {
        return FormerTransactions.read(database, select(condition, parameters));
    }
}
