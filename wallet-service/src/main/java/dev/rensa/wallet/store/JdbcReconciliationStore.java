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
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.store.listener.StoreListener;
import dev.rensa.wallet.store.refund.RefundRows;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.Counterparties;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.DivergenceNotice;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.NoticeType;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.ReconciliationStore.NotedSale;
import dev.rensa.wallet.transfer.ReplicaId;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.Transition;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Forgotten transactions and divergences, and what the other tables say about nonces and blocks. */
@Singleton
public final class JdbcReconciliationStore implements ReconciliationStore {

    /** The columns that {@link #readDivergence} reads. */
    static final String SELECT_DIVERGENCE = "SELECT seq, network, at, type, height, block, detail FROM divergence";

    private final WalletDatabase database;
    private final SentPayments sent;
    private final ReceivedPayments received;

    public JdbcReconciliationStore(WalletDatabase database) {
        this.database = database;
        this.sent = new SentPayments(database);
        this.received = new ReceivedPayments(database);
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
        sql.batch(
                Sql.insert("unknown_transaction", "id, network, sender, recipient, raw, due_at")
                        + " ON CONFLICT (id) DO NOTHING",
                effects.forgotten(),
                transaction -> Sql.values(
                        transaction.id().toHex(),
                        network.toHex(),
                        transaction.sender().toHex(),
                        Counterparties.first(transaction).toHex(),
                        TransferRows.encode(transaction),
                        Sql.typed(transaction instanceof AssetTransaction ? Long.valueOf(0) : null, JDBCType.BIGINT)));

        JdbcTransferFeed.append(
                sql,
                Sql.insert("divergence", "seq, network, at, type, height, block, detail"),
                effects.divergences(),
                (divergence, sequence) -> Sql.values(
                        sequence,
                        network.toHex(),
                        divergence.atMillis(),
                        divergence.type().code(),
                        divergence.block().height(),
                        divergence.block().hash().toHex(),
                        divergence.detail()));
        RefundRows.write(sql, network, effects);
        listener.blocksRead(sql, network, effects);
    }

    /** Runs in the transaction that writes the steps. */
    static void forgetRecognised(Sql sql, StoreListener listener, List<Transition> transitions) throws SQLException {
        for (Transition transition : transitions) {
            Transaction transaction = transition.after().transaction();
            if (transition.recognises() && transaction != null) {
                listener.transferRecognised(sql, transition.after(), transaction);
                sql.update(
                        "DELETE FROM unknown_transaction WHERE id = ?",
                        transaction.id().toHex());
            }
        }
    }

    @Override
    public long nonceAfterFinal(BlockHash network, PublicKey sender) {
        return sent.nonceAfterFinal(network, sender);
    }

    @Override
    public long nonceAfterOpen(BlockHash network, PublicKey sender) {
        return database.number(
                "SELECT COALESCE(MAX(nonce) + 1, 0) FROM transfer WHERE network = ? AND sender = ?"
                        + " AND state IN ('reserved', 'signed', 'submitted', 'mined')",
                network.toHex(),
                sender.toHex());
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

    @Override
    public Optional<BlockHash> served() {
        return database.first("SELECT hash FROM network WHERE served = 1", row -> BlockHash.fromHex(row.getString(1)));
    }

    @Override
    public void setServed(Optional<BlockHash> network) {
        String hash = network.map(BlockHash::toHex).orElse("");
        database.write(sql -> sql.update("UPDATE network SET served = CASE WHEN hash = ? THEN 1 ELSE 0 END", hash));
    }

    @Override
    public boolean isDisputed(BlockHash network) {
        return database.number("SELECT 1 FROM network WHERE hash = ? AND disputed = 1", network.toHex()) == 1;
    }

    @Override
    public void setDisputed(BlockHash network, boolean disputed) {
        if (isDisputed(network) != disputed) {
            database.write(sql ->
                    sql.update("UPDATE network SET disputed = ? WHERE hash = ?", disputed ? 1 : 0, network.toHex()));
        }
    }

    @Override
    public boolean hasReplicaBesides(ReplicaId own) {
        String others = "SELECT COUNT(*) FROM replica WHERE id <> ? AND expires_at >= ";
        return database.isShared()
                && database.number(others + database.dialect().nowMillis(), own.value()) > 0;
    }

    @Override
    public List<Transfer> missingAfterReturn(BlockHash network) {
        // Payments of a former chain are never packed.
        return resets(network) == 0
                ? List.of()
                : sent.withFormer(FormerChain.MISSING_AFTER_RETURN, network.toHex(), network.toHex());
    }

    private List<Transaction> ofPayers(List<Transaction> transactions) {
        Set<String> payers = new HashSet<>(database.textsAmong(
                "SELECT public_key FROM account JOIN wallet_secret USING (wallet_id) WHERE public_key IN ",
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
                "SELECT id" + JdbcForgottenTransactions.AMONG,
                List.of(network.toHex()),
                transactions.stream().map(each -> each.id().toHex()).toList()));
        return transactions.stream()
                .filter(each -> !noted.contains(each.id().toHex()))
                .toList();
    }

    @Override
    public List<Account> sendersOfForgotten(BlockHash network) {
        return database.query(
                JdbcWalletStore.SELECT_ACCOUNT
                        + " WHERE public_key IN (SELECT sender FROM unknown_transaction WHERE network = ?)",
                JdbcWalletStore::readAccount,
                network.toHex());
    }

    @Override
    public List<TransactionId> forgottenIds(BlockHash network, PublicKey sender, int limit) {
        return database.query(
                "SELECT id FROM unknown_transaction WHERE network = ? AND sender = ? LIMIT ?",
                row -> TransactionId.fromHex(row.getString(1)),
                network.toHex(),
                sender.toHex(),
                limit);
    }

    @Override
    public Map<PublicKey, Set<PublicKey>> frequentRecipients(BlockHash network, int above) {
        List<Map.Entry<PublicKey, PublicKey>> pairs = database.query(
                "SELECT sender, recipient FROM unknown_transaction WHERE network = ?"
                        + " GROUP BY sender, recipient HAVING COUNT(*) > ?",
                row -> Map.entry(PublicKey.fromHex(row.getString(1)), PublicKey.fromHex(row.getString(2))),
                network.toHex(),
                above);
        return pairs.stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toSet())));
    }

    @Override
    public List<Transaction> forgottenById(BlockHash network, Collection<TransactionId> ids) {
        return JdbcForgottenTransactions.read(
                database, network, ids.stream().map(TransactionId::toHex).toList());
    }

    @Override
    public List<Transfer> endedFrom(BlockHash network, PublicKey sender, long nonce) {
        return sent.withFormer(
                JdbcTransferStore.ENDED + " AND chain = 0 AND sender = ? AND nonce >= ?",
                network.toHex(),
                sender.toHex(),
                nonce);
    }

    @Override
    public boolean isReleased(BlockHash network, PublicKey sender) {
        String released = """
        SELECT 1 FROM network, account JOIN wallet ON wallet.id = wallet_id
        WHERE hash = ? AND public_key = ? AND released_at IS NOT NULL
        AND (account.created_at <= released_at OR wallet.returned = 1)
        """;
        return database.number(released, network.toHex(), sender.toHex()) == 1;
    }

    @Override
    public void setReleased(BlockHash network, @Nullable Long atMillis) {
        database.update(
                "UPDATE network SET released_at = ? WHERE hash = ?",
                Sql.typed(atMillis, JDBCType.BIGINT),
                network.toHex());
    }

    @Override
    public int waitingFor(BlockHash network, String reasonCode) {
        return (int) database.number(
                "SELECT COUNT(*) FROM transfer WHERE network = ? AND state = 'requested' AND reason_code = ?",
                network.toHex(),
                reasonCode);
    }

    @Override
    public List<Transaction> forgotten(BlockHash network, PublicKey sender, Set<PublicKey> recipients) {
        return database
                .textsAmong(
                        "SELECT raw FROM unknown_transaction WHERE network = ? AND sender = ? AND recipient IN ",
                        List.of(network.toHex(), sender.toHex()),
                        recipients.stream().map(PublicKey::toHex).toList())
                .stream()
                .map(TransferRows::decode)
                .toList();
    }

    @Override
    public Map<Long, List<TransactionId>> forgottenNonces(BlockHash network, PublicKey sender) {
        List<Map.Entry<Long, TransactionId>> pairs = database.query(
                "SELECT raw, id FROM unknown_transaction WHERE network = ? AND sender = ?",
                row -> Map.entry(
                        TransferRows.decode(row.getString(1)).nonce(), TransactionId.fromHex(row.getString(2))),
                network.toHex(),
                sender.toHex());
        return pairs.stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    @Override
    public void addForgotten(List<Transaction> transactions, Divergence divergence) {
        long height = divergence.block().height();
        BlockEffects effects = BlockEffects.of(List.of(), transactions, List.of(divergence));
        database.write(sql -> write(sql, database.listener(), divergence.network(), height, effects));
    }

    @Override
    public Optional<DivergenceNotice> lastDivergence(BlockHash network) {
        return database.first(
                SELECT_DIVERGENCE + " WHERE network = ? ORDER BY seq DESC LIMIT 1",
                JdbcReconciliationStore::readDivergence,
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
        return database.inSnapshot(_ -> Stream.concat(
                        sent.highestBlockUpTo(network, height).stream(),
                        received.highestBlockUpTo(network, height).stream())
                .max(Comparator.comparingLong(FollowedBlock::height)));
    }

    @Override
    public Map<PublicKey, Long> latestNonces(BlockHash network, long height) {
        return sent.latestNonces(network, height);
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
