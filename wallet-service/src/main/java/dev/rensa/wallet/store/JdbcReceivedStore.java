package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Query;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.received.Search;
import java.sql.PreparedStatement;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads received payments. {@link IncomeWriter} writes them. */
public final class JdbcReceivedStore implements ReceivedStore {

    private static final String SELECT = "SELECT " + ReceivedRows.SELECTED + " FROM received_payment";

    private final Database database;

    public JdbcReceivedStore(Database database) {
        this.database = database;
    }

    @Override
    public Map<PublicKey, Account> owners(Collection<PublicKey> keys) {
        String places = String.join(", ", Collections.nCopies(keys.size(), "?"));
        return database
                .query(
                        JdbcWalletStore.SELECT_ACCOUNT + " WHERE public_key IN (" + places + ")",
                        statement -> {
                            int place = 1;
                            for (PublicKey key : keys) {
                                statement.setString(place++, key.toHex());
                            }
                        },
                        JdbcWalletStore::readAccount)
                .stream()
                .collect(Collectors.toMap(Account::key, Function.identity()));
    }

    @Override
    public List<ReceivedPayment> list(
            BlockHash network,
            WalletId wallet,
            @Nullable PublicKey account,
            @Nullable ReceivedPayment before,
            int limit) {
        String owner = account == null ? "wallet_id" : "recipient";
        String older = before == null ? "" : " AND (chain, height, position, id) < (:chain, :height, :position, :id)";
        return database.read(sql -> {
            var query = sql.createQuery(SELECT + " WHERE network = :network AND " + owner + " = :owner" + older
                            + " ORDER BY chain DESC," + " height DESC, position DESC, id DESC LIMIT :limit")
                    .bind("network", network.toHex())
                    .bind("owner", account == null ? wallet.value() : account.toHex())
                    .bind("limit", limit);
            if (before != null) {
                query.bind("chain", before.chain())
                        .bind("height", before.height())
                        .bind("position", before.position())
                        .bind("id", before.id().toHex());
            }
            return query.map((row, _) -> ReceivedRows.read(row)).list();
        });
    }

    @Override
    public Optional<Search> search(BlockHash network) {
        return database.queryOne(
                "SELECT request, next_height, end_height FROM received_search WHERE network = ?",
                statement -> statement.setString(1, network.toHex()),
                row -> new Search(
                        row.getLong("request"), row.getLong("next_height"), NullableLong.get(row, "end_height")));
    }

    @Override
    public void requestSearch(BlockHash network) {
        request("VALUES (?, 1, " + Search.FIRST_HEIGHT + ")", upsert -> upsert.setString(1, network.toHex()));
    }

    @Override
    public void requestSearches() {
        // Without the condition, SQLite would parse the next clause as part of a join.
        request("SELECT hash, 1, " + Search.FIRST_HEIGHT + " FROM network WHERE TRUE", upsert -> {});
    }

    private void request(String rows, Query.Parameters parameters) {
        database.write("a search", connection -> {
            try (PreparedStatement upsert =
                    connection.prepareStatement("INSERT INTO received_search (network, request, next_height) " + rows
                            + " ON CONFLICT (network) DO UPDATE SET request = received_search.request + 1,"
                            + " next_height = excluded.next_height, end_height = NULL")) {
                parameters.set(upsert);
                return upsert.executeUpdate();
            }
        });
    }

    @Override
    public void requestAccountSearch(WalletId wallet) {
        setUnsearched(wallet, 1);
    }

    @Override
    public List<WalletId> unsearchedWallets() {
        return database.query(
                "SELECT id FROM wallet WHERE unsearched = 1", statement -> {}, row -> new WalletId(row.getString(1)));
    }

    @Override
    public void endAccountSearch(WalletId wallet) {
        setUnsearched(wallet, 0);
    }

    private void setUnsearched(WalletId wallet, int unsearched) {
        database.change(
                "a search",
                sql -> sql.createUpdate("UPDATE wallet SET unsearched = :unsearched WHERE id = :id")
                        .bind("unsearched", unsearched)
                        .bind("id", wallet.value())
                        .execute());
    }

    @Override
    public boolean hasAccounts() {
        return database.queryOne("SELECT 1 FROM account LIMIT 1", statement -> {}, row -> 1)
                .isPresent();
    }

    @Override
    public Optional<ReceivedPayment> find(BlockHash network, WalletId wallet, Hash id) {
        return database.read(
                sql -> sql.createQuery(SELECT + " WHERE network = :network AND id = :id AND wallet_id = :wallet")
                        .bind("network", network.toHex())
                        .bind("id", id.toHex())
                        .bind("wallet", wallet.value())
                        .map((row, _) -> ReceivedRows.read(row))
                        .findOne());
    }
}
