package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Lookup;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.AccountRows;
import dev.rensa.wallet.transfer.BlockEffects;
import dev.rensa.wallet.transfer.Divergence;
import dev.rensa.wallet.transfer.Forgotten;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.dbrestore.ForgottenStore;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The table {@code unknown_transaction} has the forgotten transactions. Its name is part of the stored format. */
@Singleton
public final class JdbcForgottenStore implements ForgottenStore {

    /** The concatenation keeps the database from using an index that begins with the network. */
    private static final String UNEXAMINED = " FROM unknown_transaction WHERE due_at IS NOT NULL AND network || '' = ?";

    /** The same. SQLite would otherwise read all rows of the network for each list of ids. */
    static final String AMONG = " FROM unknown_transaction WHERE network || '' = ? AND id IN ";

    private static final String OPEN_ROLLBACK = " WHERE rollbacks > COALESCE(reported_rollback, 0)";

    private final WalletDatabase database;
    private final Lookup<Boolean> exist;

    public JdbcForgottenStore(WalletDatabase database) {
        this.database = database;
        this.exist = new Lookup<>(
                database,
                "SELECT (SELECT 1 FROM unknown_transaction AS u WHERE u.network = hash LIMIT 1), hash FROM network",
                "hash",
                row -> row.getInt(1) == 1);
    }

    static List<Transaction> read(WalletDatabase database, BlockHash network, List<String> ids) {
        return database.textsAmong("SELECT raw" + AMONG, List.of(network.toHex()), ids).stream()
                .map(JdbcForgottenStore::decode)
                .toList();
    }

    private static Transaction decode(String raw) {
        return Transaction.decode(HexFormat.of().parseHex(raw));
    }

    @Override
    public boolean exist(BlockHash network) {
        return exist.first(network.toHex()).orElse(false);
    }

    @Override
    public long unexamined(BlockHash network) {
        return database.number("SELECT COUNT(*)" + UNEXAMINED, network.toHex());
    }

    @Override
    public List<Transaction> listUnexamined(BlockHash network) {
        return database.query("SELECT raw" + UNEXAMINED, row -> decode(row.getString(1)), network.toHex());
    }

    @Override
    public boolean hasUnexamined(BlockHash network, PublicKey account) {
        String query = "SELECT 1" + UNEXAMINED + " AND (sender = ? OR recipient = ?) LIMIT 1";
        return database.number(query, network.toHex(), account.toHex(), account.toHex()) == 1;
    }

    @Override
    public List<Transaction> claimDue(BlockHash network, long nowMillis, long untilMillis) {
        return read(database, network, DueRows.claim(database, "unknown_transaction", network, nowMillis, untilMillis));
    }

    @Override
    public void markExamined(TransactionId transaction) {
        database.update(
                "UPDATE unknown_transaction SET due_at = NULL WHERE id = ? AND due_at <> 0", transaction.toHex());
    }

    @Override
    public void examineAgain(PublicKey counterparty) {
        database.update("UPDATE unknown_transaction SET due_at = 0 WHERE recipient = ?", counterparty.toHex());
    }

    @Override
    public List<Transaction> with(BlockHash network, PublicKey counterparty) {
        return database.query(
                "SELECT raw FROM unknown_transaction WHERE recipient = ? AND network = ?",
                row -> decode(row.getString(1)),
                counterparty.toHex(),
                network.toHex());
    }

    @Override
    public List<Account> senders(BlockHash network) {
        return database.query(
                AccountRows.SELECT + " WHERE public_key IN (SELECT sender FROM unknown_transaction WHERE network = ?)",
                AccountRows::read,
                network.toHex());
    }

    @Override
    public void add(List<Transaction> transactions, Map<TransactionId, Long> blockMillis, Divergence divergence) {
        long height = divergence.block().height();
        BlockEffects effects =
                BlockEffects.of(List.of(), new Forgotten(transactions, blockMillis, false), List.of(divergence));
        database.write(sql -> JdbcChainStore.write(sql, database.listener(), divergence.network(), height, effects));
    }

    @Override
    public List<TransactionId> idsOf(BlockHash network, PublicKey sender, int limit) {
        return database.query(
                "SELECT id FROM unknown_transaction WHERE network = ? AND sender = ? LIMIT ?",
                row -> TransactionId.fromHex(row.getString(1)),
                network.toHex(),
                sender.toHex(),
                limit);
    }

    @Override
    public Map<Long, List<TransactionId>> noncesOf(BlockHash network, PublicKey sender) {
        List<Map.Entry<Long, TransactionId>> pairs = database.query(
                "SELECT raw, id FROM unknown_transaction WHERE network = ? AND sender = ?",
                row -> Map.entry(decode(row.getString(1)).nonce(), TransactionId.fromHex(row.getString(2))),
                network.toHex(),
                sender.toHex());
        return pairs.stream()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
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
    public List<Transaction> byId(BlockHash network, Collection<TransactionId> ids) {
        return read(database, network, ids.stream().map(TransactionId::toHex).toList());
    }

    @Override
    public List<Transaction> between(BlockHash network, PublicKey sender, Set<PublicKey> recipients) {
        return database
                .textsAmong(
                        "SELECT raw FROM unknown_transaction WHERE network = ? AND sender = ? AND recipient IN ",
                        List.of(network.toHex(), sender.toHex()),
                        recipients.stream().map(PublicKey::toHex).toList())
                .stream()
                .map(JdbcForgottenStore::decode)
                .toList();
    }

    @Override
    public List<Transfer> endedFrom(BlockHash network, PublicKey sender, long nonce) {
        return new SentPayments(database)
                .withFormer(
                        JdbcTransferStore.ENDED + " AND chain = 0 AND sender = ? AND nonce >= ?",
                        network,
                        sender,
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
                "SELECT COUNT(*) FROM sent" + SentPayments.OF_NETWORK + " AND state = 'requested' AND reason_code = ?",
                network,
                reasonCode);
    }

    @Override
    public Optional<Long> searchPosition(BlockHash network, PublicKey sender, long nonce) {
        return database.first(
                "SELECT height FROM nonce_search WHERE network = ? AND sender = ? AND nonce = ?",
                row -> row.getLong(1),
                network.toHex(),
                sender.toHex(),
                nonce);
    }

    @Override
    public void setSearchPosition(BlockHash network, PublicKey sender, long nonce, long height) {
        database.update(
                Sql.insert("nonce_search", "network, sender, nonce, height")
                        + " ON CONFLICT (network, sender, nonce) DO UPDATE SET height = excluded.height",
                network.toHex(),
                sender.toHex(),
                nonce,
                height);
    }

    @Override
    public void endSearches(BlockHash network, PublicKey sender, long nonce) {
        database.update(
                "DELETE FROM nonce_search WHERE network = ? AND sender = ? AND nonce <= ?",
                network.toHex(),
                sender.toHex(),
                nonce);
    }

    @Override
    public void restartSearches(BlockHash network) {
        database.update("DELETE FROM nonce_search WHERE network = ?", network.toHex());
    }

    /** Runs in the transaction that restores a backup, or that shows a rollback. */
    static void beginRollback(Sql sql) throws SQLException {
        sql.update("UPDATE event_counter SET rollbacks = COALESCE(rollbacks, 0) + 1");
    }

    @Override
    public Optional<Rollback> openRollback() {
        return database.first(
                "SELECT rollbacks, skipping_rollback FROM event_counter" + OPEN_ROLLBACK,
                row -> new Rollback(row.getLong(1), row.getLong(1) == row.getLong(2)));
    }

    @Override
    public void endRollback(Rollback rollback) {
        database.update(
                "UPDATE event_counter SET reported_rollback = rollbacks WHERE rollbacks = ?", rollback.number());
    }

    @Override
    public boolean skipMissingNodes() {
        return database.update("UPDATE event_counter SET skipping_rollback = rollbacks" + OPEN_ROLLBACK) == 1;
    }

    @Override
    public Set<String> ownNodeNames(BlockHash network) {
        return database.first(
                        "SELECT COALESCE(own_nodes, '') FROM network WHERE hash = ?",
                        row -> row.getString(1),
                        network.toHex())
                .orElse("")
                .lines()
                .collect(Collectors.toSet());
    }

    @Override
    public void setOwnNodeNames(BlockHash network, Set<String> names) {
        database.update(
                "UPDATE network SET own_nodes = ? WHERE hash = ?",
                String.join("\n", new TreeSet<>(names)),
                network.toHex());
    }
}
