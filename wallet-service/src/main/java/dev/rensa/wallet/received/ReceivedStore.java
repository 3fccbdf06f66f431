package dev.rensa.wallet.received;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.AccountRows;
import dev.rensa.wallet.key.WalletId;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the owners of received payments, and stores the searches for earlier payments. Thread-safe. Every method throws
 * {@code DatabaseException} when the storage fails.
 */
@Singleton
public final class ReceivedStore {

    /** Maximum number of keys of one {@link #owners}. */
    public static final int MAX_KEYS = 500;

    private final Database database;

    public ReceivedStore(Database database) {
        this.database = database;
    }

    /**
     * Those of the keys that are accounts here.
     *
     * @param keys at most {@link #MAX_KEYS}
     */
    public Map<PublicKey, Account> owners(Collection<PublicKey> keys) {
        return database
                .query(
                        AccountRows.SELECT + " WHERE public_key IN " + Sql.placeholders(keys.size()),
                        AccountRows::read,
                        keys.stream().map(PublicKey::toHex).toList())
                .stream()
                .collect(Collectors.toMap(Account::key, Function.identity()));
    }

    /** Whether the wallet has no keys here, so that others sign its transactions. */
    boolean isWatchOnly(WalletId wallet) {
        return database.number("SELECT 1 FROM wallet_secret WHERE wallet_id = ?", wallet.value()) == 0;
    }

    /** The search through older blocks that is under way, if one is. */
    public Optional<SearchProgress> search(BlockHash network) {
        return database.first(
                "SELECT request, next_height, end_height FROM received_search WHERE network = ?",
                row -> new SearchProgress(
                        row.getLong("request"), row.getLong("next_height"), Sql.nullableLong(row, "end_height")),
                network.toHex());
    }

    /** Starts or restarts the search through older blocks. */
    public void requestSearch(BlockHash network) {
        request("VALUES (?, 1, " + SearchProgress.FIRST_HEIGHT + ")", network.toHex());
    }

    /** Starts or restarts the search on every known network. */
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

    /** Records that the chain must be asked which accounts of an imported wallet were used. */
    public void requestAccountSearch(WalletId wallet) {
        database.update("UPDATE wallet SET unsearched = 1 WHERE id = ?", wallet.value());
    }

    /** Up to 100 of the wallets for which that has not been done yet. */
    public List<WalletId> unsearchedWallets() {
        return database.query(
                "SELECT id FROM wallet WHERE unsearched = 1 LIMIT 100", row -> new WalletId(row.getString(1)));
    }

    /** Records that all used accounts of a wallet were added. */
    public void endAccountSearch(WalletId wallet) {
        database.update("UPDATE wallet SET unsearched = 0 WHERE id = ?", wallet.value());
    }

    /** Whether there is any account that could have received something. */
    public boolean hasAccounts() {
        return database.number("SELECT 1 FROM account LIMIT 1") == 1;
    }
}
