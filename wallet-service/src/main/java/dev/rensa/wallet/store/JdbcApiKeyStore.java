package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.access.ApiKey;
import dev.rensa.wallet.access.ApiKeyStore;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.access.Till;
import dev.rensa.wallet.access.WalletScope;
import jakarta.inject.Singleton;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** API keys in a table. */
@Singleton
public final class JdbcApiKeyStore implements ApiKeyStore {

    private final Database database;

    public JdbcApiKeyStore(Database database) {
        this.database = database;
    }

    @Override
    public void add(ApiKey key) {
        database.update(
                Sql.insert("api_key", "id, name, role, shop_role, till, admits, wallets, hash, created_at, created_by"),
                key.id(),
                key.name(),
                (key.role().isOfAShop() ? Role.READER : key.role()).code(),
                key.role().isOfAShop() ? key.role().code() : null,
                key.till() == null ? null : encode(key.till()),
                key.admits().isEmpty()
                        ? null
                        : key.admits().stream().map(AssetId::toHex).collect(Collectors.joining(",")),
                key.scope().isLimited() ? String.join(",", key.scope().sorted()) : null,
                key.hash(),
                key.createdAtMillis(),
                key.createdBy());
    }

    @Override
    public boolean revoke(String id, long atMillis, String by) {
        String revoke = "UPDATE api_key SET revoked_at = ?, revoked_by = ? WHERE id = ? AND revoked_at IS NULL";
        return database.update(revoke, atMillis, by, id) == 1;
    }

    @Override
    public void forget(String id) {
        database.update("DELETE FROM api_key WHERE id = ? AND revoked_at IS NOT NULL", id);
    }

    @Override
    public boolean hasActive(List<String> hashes) {
        return hashes.stream()
                .anyMatch(hash -> database.number(
                                "SELECT COUNT(*) FROM api_key WHERE hash = CAST(? AS CHAR(64)) AND revoked_at IS NULL",
                                hash)
                        > 0);
    }

    @Override
    public List<ApiKey> list() {
        return database.query(
                "SELECT id, name, COALESCE(shop_role, role) AS role, till, admits, wallets, hash, created_at,"
                        + " created_by, revoked_at, revoked_by"
                        + " FROM api_key ORDER BY created_at, id",
                JdbcApiKeyStore::read);
    }

    /** The shop's wallet and key, and then each asset's definition and limits. */
    private static String encode(Till till) {
        return till.assets().stream()
                .map(each -> HexFormat.of().formatHex(each.definition().toBytes()) + ":" + each.maxCharge() + ":"
                        + each.maxEarn())
                .collect(Collectors.joining(
                        " ", till.shopWallet() + " " + till.shop().toHex() + " ", ""));
    }

    private static Till decode(String text) {
        List<String> words = List.of(text.split(" ", -1));
        return new Till(
                words.get(0),
                PublicKey.fromHex(words.get(1)),
                words.stream()
                        .skip(2)
                        .map(word -> word.split(":", -1))
                        .map(parts -> new Till.Allowance(
                                AssetDefinition.decode(HexFormat.of().parseHex(parts[0])),
                                Long.parseLong(parts[1]),
                                Long.parseLong(parts[2])))
                        .toList());
    }

    private static ApiKey read(ResultSet row) throws SQLException {
        String role = row.getString("role");
        String wallets = row.getString("wallets");
        String till = row.getString("till");
        return new ApiKey(
                row.getString("id"),
                row.getString("name"),
                Role.ofCode(role).orElseThrow(() -> new SQLException("an API key has the unknown role " + role)),
                wallets == null ? WalletScope.ALL : new WalletScope(Set.copyOf(List.of(wallets.split(",", -1)))),
                till == null ? null : decode(till),
                Stream.ofNullable(row.getString("admits"))
                        .flatMap(ids -> Stream.of(ids.split(",", -1)))
                        .map(AssetId::fromHex)
                        .toList(),
                row.getString("hash"),
                row.getLong("created_at"),
                row.getString("created_by"),
                Sql.nullableLong(row, "revoked_at"),
                row.getString("revoked_by"));
    }
}
