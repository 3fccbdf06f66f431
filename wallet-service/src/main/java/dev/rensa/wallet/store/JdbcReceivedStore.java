package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.received.SearchProgress;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads received payments. {@link IncomeWriter} writes them. */
@Singleton
public final class JdbcReceivedStore implements ReceivedStore {

    private final Database database;

    public JdbcReceivedStore(Database database) {
        this.database = database;
    }

    @Override
    public Map<PublicKey, Account> owners(Collection<PublicKey> keys) {
        return database
                .query(
                        JdbcWalletStore.SELECT_ACCOUNT + " WHERE public_key IN " + Sql.placeholders(keys.size()),
                        JdbcWalletStore::readAccount,
                        keys.stream().map(PublicKey::toHex).toList())
                .stream()
                .collect(Collectors.toMap(Account::key, Function.identity()));
    }

    @Override
    public Optional<SearchProgress> search(BlockHash network) {
        return database.first(
                "SELECT request, next_height, end_height FROM received_search WHERE network = ?",
                row -> new SearchProgress(
                        row.getLong("request"), row.getLong("next_height"), Sql.nullableLong(row, "end_height")),
                network.toHex());
    }

    @Override
    public void requestSearch(BlockHash network) {
        request("VALUES (?, 1, " + SearchProgress.FIRST_HEIGHT + ")", network.toHex());
    }

    @Override
    public void requestSearches() {
        // Without the condition, SQLite would parse the next clause as part of a join.
        request("SELECT hash, 1, " + SearchProgress.FIRST_HEIGHT + " FROM network WHERE TRUE");
    }

    private void request(String rows, Object... parameters) {
        database.update(
                "INSERT INTO received_search (network, request, next_height) " + rows
                        + " ON CONFLICT (network) DO UPDATE SET request = received_search.request + 1,"
                        + " next_height = excluded.next_height, end_height = NULL",
                parameters);
    }

    @Override
    public void requestAccountSearch(WalletId wallet) {
        database.update("UPDATE wallet SET unsearched = 1 WHERE id = ?", wallet.value());
    }

    @Override
    public List<WalletId> unsearchedWallets() {
        return database.query(
                "SELECT id FROM wallet WHERE unsearched = 1 LIMIT 100", row -> new WalletId(row.getString(1)));
    }

    @Override
    public void endAccountSearch(WalletId wallet) {
        database.update("UPDATE wallet SET unsearched = 0 WHERE id = ?", wallet.value());
    }

    @Override
    public boolean hasAccounts() {
        return database.number("SELECT 1 FROM account LIMIT 1") == 1;
    }
}
