package dev.rensa.wallet.store;

import dev.rensa.protocol.api.asset.ReversalsView.ReversalView;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.Redemption;
import dev.rensa.wallet.asset.SaleRefunds;
import dev.rensa.wallet.store.limit.ForgottenSpending;
import dev.rensa.wallet.store.listener.StoreListener;
import dev.rensa.wallet.store.record.NetworkNumbers;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.store.refund.RefundRows;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.ChainStore.NotedSale;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.EventCounter;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the effects of new blocks, and reads what the tables say about blocks, nonces and refunds. */
@Singleton
public final class JdbcChainStore implements ChainStore {

    /** The columns that {@link #readDivergence} reads. */
    static final String SELECT_DIVERGENCE = "SELECT seq, network, at, type, height, block, detail FROM divergence";

    private static final String PAYERS_AMONG =
            "SELECT public_key FROM account JOIN wallet_secret USING (wallet_id) WHERE public_key IN ";

    /** Each sender of the latest transfers costs one request to a node. */
    private static final int MAX_LATEST_NONCES = 8;

    private final WalletDatabase database;
    private final SentPayments sent;

    public JdbcChainStore(WalletDatabase database) {
        this.database = database;
        this.sent = new SentPayments(database);
    }

    /** Runs in the transaction that writes the blocks above a fork. */
    static void write(Sql sql, StoreListener listener, BlockHash network, long forkHeight, BlockEffects effects)
            throws SQLException {
        if (effects.equals(BlockEffects.NONE)) {
            return;
        }
        if (effects.divergences().stream().anyMatch(each -> each.type() == NoticeType.CHAIN_BEHIND)) {
            RefundRows.forgetAbove(sql, listener, network, forkHeight);
        }
        Map<TransactionId, Long> paidAt = ForgottenSpending.recentTimes(effects);
        sql.batch(
                Sql.insert("unknown_transaction", "id, network, sender, recipient, raw, paid_at, due_at")
                        + " ON CONFLICT (id) DO NOTHING",
                effects.forgotten().transactions(),
                transaction -> Sql.values(
                        transaction.id().toHex(),
                        network.toHex(),
                        transaction.sender().toHex(),
                        Counterparties.first(transaction).toHex(),
                        HexFormat.of().formatHex(transaction.toBytes()),
                        Sql.typed(paidAt.get(transaction.id()), JDBCType.BIGINT),
                        Sql.typed(transaction instanceof AssetTransaction ? Long.valueOf(0) : null, JDBCType.BIGINT)));

        ForgottenSpending.count(sql, effects.forgotten().transactions(), paidAt);
        if (effects.forgotten().showsRollback()) {
            JdbcForgottenStore.beginRollback(sql);
        }
        for (Divergence divergence : effects.divergences()) {
            sql.update(
                    Sql.insert("divergence", "seq, network, at, type, height, block, detail"),
                    EventCounter.take(sql, 1),
                    network.toHex(),
                    divergence.atMillis(),
                    divergence.type().code(),
                    divergence.block().height(),
                    divergence.block().hash().toHex(),
                    divergence.detail());
        }
        RefundRows.write(sql, network, effects);
        listener.blocksRead(sql, network, effects);
    }

    /** Runs in the transaction that writes the steps. */
    static void deleteRecognised(Sql sql, StoreListener listener, List<Transition> transitions) throws SQLException {
        for (Transition transition : transitions) {
            Transaction transaction = transition.after().transaction();
            if (transition.recognises() && transaction != null) {
                listener.transferRecognised(sql, transition.after(), transaction);
                if (sql.update(
                                "DELETE FROM unknown_transaction WHERE id = ?",
                                transaction.id().toHex())
                        == 1) {
                    ForgottenSpending.countOnce(sql, transition.after(), transaction);
                }
            }
        }
    }

    @Override
    public long nonceAfterFinal(BlockHash network, PublicKey sender) {
        return database.number(
                "SELECT nonce + 1 FROM sent" + SentPayments.FINAL + " AND sender = ? ORDER BY nonce DESC LIMIT 1",
                network,
                sender);
    }

    @Override
    public long nonceAfterOpen(BlockHash network, PublicKey sender) {
        return database.number(
                "SELECT COALESCE(MAX(nonce) + 1, 0) FROM sent" + SentPayments.OF_NETWORK + " AND sender = ?" + " AND "
                        + TransferRows.HOLDS_NONCE,
                network,
                sender);
    }

    @Override
    public List<Transaction> unrecorded(BlockHash network, List<Transaction> transactions) {
        return transactions.isEmpty()
                ? List.of()
                : database.inSnapshot(_ -> notYetNoted(network, sent.withoutTransfer(network, ofPayers(transactions))));
    }

    @Override
    public Map<TransactionId, Transfer.Request> requestsOf(BlockHash network, List<Transaction> transactions) {
        Map<TransactionId, Transfer.Request> requests = new HashMap<>();
        for (Transfer transfer : sent.withNoncesOf(network, ofPayers(transactions))) {
            transfer.transactions().forEach(each -> requests.put(each.id(), transfer.request()));
        }
        return requests;
    }

    @Override
    public void noteSale(BlockHash network, Redemption sale, FollowedBlock block) {
        database.write(sql -> RefundRows.note(sql, network, sale, block));
    }

    @Override
    public void noteReversals(BlockHash network, AssetId asset, TransactionId sale, List<ReversalView> found) {
        database.write(sql -> RefundRows.note(sql, network, asset, sale, found));
    }

    @Override
    public List<ReversalView> reversalsOf(BlockHash network, AssetId asset, Set<TransactionId> sales) {
        return RefundRows.reversals(database, network, asset, sales);
    }

    @Override
    public Optional<Integer> positionOf(
            BlockHash network, AssetId asset, Set<TransactionId> sales, TransactionId reversal) {
        return RefundRows.position(database, network, asset, sales, reversal);
    }

    @Override
    public Optional<NotedSale> notedSale(BlockHash network, AssetId asset, TransactionId sale) {
        return RefundRows.noted(database, network, asset, sale);
    }

    @Override
    public SaleRefunds refundsOf(BlockHash network, AssetId asset, TransactionId sale) {
        return RefundRows.read(database, network, asset, sale);
    }

    @Override
    public long resets(BlockHash network) {
        return database.number("SELECT resets FROM network WHERE hash = ?", network.toHex());
    }

    private List<Transaction> ofPayers(List<Transaction> transactions) {
        Set<String> payers = new HashSet<>(database.textsAmong(
                PAYERS_AMONG,
                List.of(),
                transactions.stream()
                        .map(each -> each.sender().toHex())
                        .distinct()
                        .toList()));
        return transactions.stream()
                .filter(each -> payers.contains(each.sender().toHex()))
                .toList();
    }

    private List<Transaction> notYetNoted(BlockHash network, List<Transaction> transactions) {
        Set<String> noted = Set.copyOf(database.textsAmong(
                "SELECT id" + JdbcForgottenStore.AMONG,
                List.of(network.toHex()),
                transactions.stream().map(each -> each.id().toHex()).toList()));
        return transactions.stream()
                .filter(each -> !noted.contains(each.id().toHex()))
                .toList();
    }

    @Override
    public Optional<DivergenceNotice> lastDivergence(BlockHash network) {
        return database.first(
                SELECT_DIVERGENCE + " WHERE network = ? ORDER BY seq DESC LIMIT 1",
                JdbcChainStore::readDivergence,
                network.toHex());
    }

    @Override
    public Optional<FollowedBlock> followedUpTo(BlockHash network, long height) {
        return database.first(
                "SELECT height, hash FROM followed_block WHERE network = ? AND height <= ? ORDER BY height DESC LIMIT 1",
                FollowedBlockRows::read,
                network.toHex(),
                height);
    }

    @Override
    public Optional<FollowedBlock> paymentBlockUpTo(BlockHash network, long height) {
        return database.inSnapshot(_ -> Stream.of("sent WHERE state = 'final'", "received WHERE state <> 'orphaned'")
                .flatMap(rows -> database
                        .query(
                                "SELECT height, block FROM " + rows + " AND chain = 0 AND " + NetworkNumbers.MATCHES
                                        + " AND height <= ? ORDER BY height DESC LIMIT 1",
                                FollowedBlockRows::ofPayment,
                                network,
                                height)
                        .stream())
                .max(Comparator.comparingLong(FollowedBlock::height)));
    }

    @Override
    public Map<PublicKey, Long> latestNonces(BlockHash network, long height) {
        return database
                .query(
                        "SELECT sender, nonce FROM sent" + SentPayments.FINAL
                                + " AND height <= ? ORDER BY height DESC LIMIT " + MAX_LATEST_NONCES,
                        row -> Map.entry(PublicKey.of(row.getBytes(1)), row.getLong(2)),
                        network,
                        height)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max));
    }

    static DivergenceNotice readDivergence(ResultSet row) throws SQLException {
        return new DivergenceNotice(
                row.getLong("seq"),
                new Divergence(
                        NoticeType.named(row.getString("type")).iterator().next(),
                        BlockHash.fromHex(row.getString("network")),
                        new FollowedBlock(row.getLong("height"), BlockHash.fromHex(row.getString("block"))),
                        row.getString("detail"),
                        row.getLong("at")));
    }
}
