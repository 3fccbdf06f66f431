package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.received.Income;
import dev.rensa.wallet.received.SearchProgress;
import dev.rensa.wallet.store.record.TransferFlag;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.store.search.LostRows;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.Companion;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/** Transfers, their audit log, and the blocks that were followed. */
@Singleton
public final class JdbcTransferStore implements TransferStore {

    private static final String OPEN = SentPayments.OF_NETWORK + " AND " + TransferRows.OPEN;

    private static final String RESERVING = OPEN + " AND sender = ? AND (nonce IS NULL OR nonce >= ?)";

    private static final String HELD = " AND " + JdbcLeaseStore.HOLDER + " = ?";

    static final String ENDED =
            SentPayments.OF_NETWORK + " AND " + TransferRows.UNPAID + " AND transaction_id IS NOT NULL";

    private final WalletDatabase database;
    private final SentPayments sent;

    public JdbcTransferStore(WalletDatabase database) {
        this.database = database;
        this.sent = new SentPayments(database);
    }

    @Override
    public boolean isApproved(String approval) {
        return JdbcApprovalStore.isApproved(database, approval);
    }

    @Override
    public void record(ReplicaId replica, List<Transition> transitions) {
        database.inTransaction(() -> database.fence().writeAndGet(replica, sql -> {
            TransitionWriter.write(sql, database, transitions);
            writeCompanions(transitions);
            return true;
        }));
    }

    /** Goes on after a refusal, so that one failed commit finds all of them. */
    private static void writeCompanions(List<Transition> transitions) {
        Map<Class<?>, List<Transition>> byKind = new LinkedHashMap<>();
        for (Transition transition : transitions) {
            Companion companion = transition.companion();
            if (companion != null) {
                byKind.computeIfAbsent(companion.getClass(), _ -> new ArrayList<>())
                        .add(transition);
            }
        }
        SequencedMap<PublicKey, TransferRefusedException> refusals = new LinkedHashMap<>();
        for (List<Transition> alike : byKind.values()) {
            Objects.requireNonNull(alike.getFirst().companion())
                    .writeAll(alike, (transfer, refusal) -> refusals.putIfAbsent(transfer.sender(), refusal));
        }
        if (!refusals.isEmpty()) {
            throw refusals.firstEntry().getValue().concerning(refusals.keySet());
        }
    }

    @Override
    public void recordBlocks(
            ReplicaId replica,
            BlockHash network,
            long forkHeight,
            List<FollowedBlock> connected,
            BigInteger bestWork,
            Income income,
            BlockEffects effects,
            List<Transition> transitions) {
        // After a deep restore, the new tip is a block that only a payment names.
        Optional<FollowedBlock> paidTip = connected.isEmpty() && forkHeight > 0
                ? new JdbcChainStore(database)
                        .paymentBlockUpTo(network, forkHeight)
                        .filter(block -> block.height() == forkHeight)
                : Optional.empty();
        database.fence().write(replica, sql -> {
            FollowedBlockRows.replace(sql, network, forkHeight, connected, bestWork);
            if (paidTip.isPresent()) {
                FollowedBlockRows.keep(sql, network, paidTip.get());
            }
            TransitionWriter.writeRows(sql, database, transitions);
            new IncomeWriter(sql, network, income).write(forkHeight, connected, TransitionWriter.events(transitions));
            if (forkHeight == CHAIN_RESET) {
                FormerChain.leave(sql, database, network);
            }
            FormerChain.rejoin(sql, database, network, connected);
            JdbcChainStore.write(sql, database.listener(), network, forkHeight, effects);
        });
    }

    @Override
    public void recordFound(
            ReplicaId replica, BlockHash network, Income found, long tipHeight, SearchProgress progress) {
        database.fence().write(replica, sql -> new IncomeWriter(sql, network, found).writeFound(tipHeight, progress));
    }

    @Override
    public Optional<Transfer> find(TransferId id) {
        return sent.find(id);
    }

    @Override
    public List<Transfer> findAll(List<TransferId> ids) {
        return sent.findAll(ids);
    }

    @Override
    public List<Transfer> findByIdempotencyKeys(BlockHash network, Set<RequestKey> keys) {
        return sent.findByIdempotencyKeys(network, keys);
    }

    @Override
    public Set<Long> closedAmong(List<Long> requests) {
        return JdbcRefusalStore.closedAmong(database, requests);
    }

    @Override
    public List<Transfer> open(BlockHash network, ReplicaId holder) {
        return sent.withFormer(OPEN + HELD + " ORDER BY id", network, network.toHex(), holder.value());
    }

    @Override
    public List<Transfer> open(BlockHash network, Set<PublicKey> senders) {
        List<Transfer> open = new ArrayList<>();
        for (List<PublicKey> chunk : Sql.chunks(List.copyOf(senders))) {
            open.addAll(sent.withFormer(
                    OPEN + " AND sender IN " + Sql.placeholders(chunk.size()) + " ORDER BY id", network, chunk));
        }
        return open;
    }

    @Override
    public List<Transfer> requested(BlockHash network, ReplicaId holder) {
        return sent.select(
                SentPayments.OF_NETWORK + " AND state = 'requested' AND COALESCE(reason_code, '') <> ?" + HELD
                        + " ORDER BY id",
                network,
                Transfer.RESTORED,
                network.toHex(),
                holder.value());
    }

    @Override
    public long reservedMon(BlockHash network, PublicKey sender, long chainNextNonce) {
        List<Object> account = List.of(network, sender, chainNextNonce);
        // Sums in two 32-bit halves, because the total can overflow a database integer.
        BigInteger ordered = database.first(
                        "SELECT COALESCE(SUM((amount + fee) / 4294967296), 0), COALESCE(SUM((amount + fee) %"
                                + " 4294967296), 0) FROM sent" + RESERVING,
                        row -> BigInteger.valueOf(row.getLong(1)).shiftLeft(32).add(BigInteger.valueOf(row.getLong(2))),
                        account)
                .orElse(BigInteger.ZERO);
        BigInteger raised = sent
                .withFormer(
                        RESERVING + " AND EXISTS (SELECT 1 FROM replaced_transaction WHERE transfer_id = sent.id)",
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
                "SELECT DISTINCT sender FROM sent" + ENDED, row -> PublicKey.of(row.getBytes(1)), network);
    }

    @Override
    public Optional<Transfer> findEnded(BlockHash network, TransactionId transaction) {
        // With one OR, SQLite would read all unpaid transfers.
        return sent.withFormer(ENDED + " AND transaction_id = ?", network, transaction).stream()
                .findFirst()
                .or(() -> findByFormer(network, transaction)
                        .filter(each -> each.state().isUnpaid() && each.transaction() != null));
    }

    @Override
    public Optional<Transfer> findByFormer(BlockHash network, TransactionId former) {
        return sent.withFormer(" WHERE id IN" + FormerTransactions.HOLDER, former).stream()
                .filter(each -> each.network().equals(network))
                .findFirst();
    }

    @Override
    public Map<TransferId, TransferId> payoutsOf(List<TransferId> transfers) {
        return Sql.chunks(TransferRows.keys(transfers)).stream()
                .flatMap(ids -> database
                        .query(
                                "SELECT transfer_id, payout_id FROM payout_transfer WHERE transfer_id IN "
                                        + Sql.placeholders(ids.size()),
                                row -> Map.entry(TransferRows.id(row.getBytes(1)), new TransferId(row.getString(2))),
                                ids)
                        .stream())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    @Override
    public List<Transfer> firstUnrecognised(TransferId payout, int limit) {
        return sent.select(
                " WHERE id IN (SELECT transfer_id FROM payout_transfer WHERE payout_id = ?) AND state <> 'final'"
                        + " AND NOT " + TransferFlag.WAS_RECOGNISED.isSetSql() + " ORDER BY id LIMIT ?",
                payout.value(),
                limit);
    }

    @Override
    public Optional<Transfer> lastFinal(BlockHash network, PublicKey sender, long belowNonce) {
        return sent
                .withFormer(
                        SentPayments.FINAL + " AND sender = ? AND nonce < ? ORDER BY nonce DESC LIMIT 1",
                        network,
                        sender,
                        belowNonce)
                .stream()
                .findFirst();
    }

    @Override
    public Map<PublicKey, FollowedBlock> lastFinalBlocks(BlockHash network, List<PublicKey> senders) {
        Map<PublicKey, FollowedBlock> blocks = new HashMap<>();
        for (List<PublicKey> chunk : Sql.chunks(senders)) {
            database.queryWithFreshPlan(
                            "SELECT height, block, sender FROM sent WHERE id IN (SELECT (SELECT id FROM sent"
                                    + SentPayments.FINAL
                                    + " AND sender = wanted.column1 ORDER BY nonce DESC LIMIT 1) FROM (VALUES (?)"
                                    + ", (?)".repeat(chunk.size() - 1) + ") AS wanted)",
                            row -> Map.entry(PublicKey.of(row.getBytes(3)), FollowedBlockRows.ofPayment(row)),
                            network,
                            chunk)
                    .forEach(each -> blocks.put(each.getKey(), each.getValue()));
        }
        return blocks;
    }

    @Override
    public List<Transfer> finalAbove(BlockHash network, long height) {
        return sent
                .withFormer(SentPayments.OF_NETWORK + " AND state = 'final' AND height > ?", network, height)
                .stream()
                .sorted(Comparator.comparing(Transfer::id))
                .toList();
    }

    @Override
    public List<LostTransfer> lost(BlockHash network) {
        String where = OPEN + " AND state IN ('signed', 'submitted') AND " + LostRows.WAS_FINAL;
        return database.query(TransferRows.SELECT + where, LostRows::read, network);
    }

    @Override
    public boolean wasFinal(TransferId id) {
        return database.number("SELECT COUNT(*) FROM sent WHERE id = ? AND " + LostRows.WAS_FINAL, TransferRows.key(id))
                > 0;
    }

    @Override
    public List<TransferEvent> history(TransferId id) {
        return sent.history(id);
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
}
