package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Lookup;
import dev.rensa.wallet.transfer.tracking.ForgottenTransactions;
import jakarta.inject.Singleton;
import java.util.List;

/** The table {@code unknown_transaction} as a list of work. */
@Singleton
public final class JdbcForgottenTransactions implements ForgottenTransactions {

    /** The concatenation keeps the database from using an index that begins with the network. */
    private static final String UNEXAMINED = " FROM unknown_transaction WHERE due_at IS NOT NULL AND network || '' = ?";

    /** The same. SQLite would otherwise read all rows of the network for each list of ids. */
    static final String AMONG = " FROM unknown_transaction WHERE network || '' = ? AND id IN ";

    private final Database database;
    private final Lookup<Boolean> exist;

    public JdbcForgottenTransactions(Database database) {
        this.database = database;
        this.exist = new Lookup<>(
                database,
                "SELECT (SELECT 1 FROM unknown_transaction AS u WHERE u.network = hash LIMIT 1), hash FROM network",
                "hash",
                row -> row.getInt(1) == 1);
    }

    static List<Transaction> read(Database database, BlockHash network, List<String> ids) {
        return database.textsAmong("SELECT raw" + AMONG, List.of(network.toHex()), ids).stream()
                .map(TransferRows::decode)
                .toList();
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
        return database.query("SELECT raw" + UNEXAMINED, row -> TransferRows.decode(row.getString(1)), network.toHex());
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
                row -> TransferRows.decode(row.getString(1)),
                counterparty.toHex(),
                network.toHex());
    }
}
