package dev.rensa.wallet.store;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Lookup;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.PolicyStore;
import dev.rensa.wallet.policy.PolicyStore.Claim;
import dev.rensa.wallet.store.limit.ForgottenSpending;
import dev.rensa.wallet.store.limit.SpentReads;
import dev.rensa.wallet.store.limit.SpentSums;
import dev.rensa.wallet.store.record.AssetColumns;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Policies, their recipients, and what was counted, in three tables. */
public final class JdbcPolicyStore implements PolicyStore {

    /** One statement, so that a concurrent change cannot mix the limits and recipients of two policies. */
    private static final String SELECT = """
            SELECT * FROM (
                SELECT wallet_id, max_transfer, max_day, approval_above, assets, CAST(NULL AS CHAR(64)) AS public_key
                FROM policy
                UNION ALL SELECT wallet_id, NULL, NULL, NULL, NULL, public_key FROM policy_recipient) AS parts
            """;

    private final Database database;
    private final Lookup<Policy> byWallet;
    private final SpentReads spent;

    public JdbcPolicyStore(Database database) {
        this.database = database;
        this.byWallet = new Lookup<>(database, SELECT, "wallet_id", JdbcPolicyStore::read);
        this.spent = new SpentReads(database);
    }

    @Override
    public Optional<Policy> find(String wallet) {
        List<Policy> rows = byWallet.rows(wallet);
        Set<PublicKey> recipients =
                rows.stream().flatMap(row -> row.recipients().stream()).collect(Collectors.toSet());
        return rows.stream()
                .filter(row -> row.recipients().isEmpty())
                .findFirst()
                .map(limits -> limits.withRecipients(recipients));
    }

    @Override
    public void save(String wallet, Policy policy) {
        database.write(sql -> {
            saveKeepingAssets(sql, wallet, policy);
            sql.update("UPDATE policy SET assets = ? WHERE wallet_id = ?", assetsText(policy), wallet);
            ForgottenSpending.countStored(sql, wallet);
        });
    }

    @Override
    public void saveKeepingAssets(String wallet, Policy policy) {
        database.write(sql -> {
            saveKeepingAssets(sql, wallet, policy);
            ForgottenSpending.countStored(sql, wallet);
        });
    }

    private static void saveKeepingAssets(Sql sql, String wallet, Policy policy) throws SQLException {
        sql.update(
                Sql.insert("policy", "wallet_id, max_transfer, max_day, approval_above, changes")
                        + " ON CONFLICT (wallet_id) DO UPDATE SET max_transfer = excluded.max_transfer,"
                        + " max_day = excluded.max_day, approval_above = excluded.approval_above",
                wallet,
                policy.maxTransfer(),
                policy.maxDay(),
                policy.approvalAbove(),
                0);
        sql.update("DELETE FROM policy_recipient WHERE wallet_id = ?", wallet);
        sql.batch(
                Sql.insert("policy_recipient", "wallet_id, public_key"),
                policy.recipients(),
                recipient -> Sql.values(wallet, recipient.toHex()));
    }

    @Override
    public Optional<Excess> count(String wallet, List<Claim> claims, long nowMillis, long sinceMillis) {
        return database.writeAndGet(sql -> {
            SpentSums sums = SpentSums.open(sql, wallet);
            sums.delete("at <= ?", sinceMillis);
            Optional<Excess> excess = addAll(sql, sums, wallet, claims, nowMillis);
            sums.save();
            return excess;
        });
    }

    private static Optional<Excess> addAll(Sql sql, SpentSums sums, String wallet, List<Claim> claims, long nowMillis)
            throws SQLException {
        long[] more = new long[claims.size()];
        for (int i = 0; i < more.length; i++) {
            Claim claim = claims.get(i);
            Optional<Long> before = sql.first(
                    "SELECT " + column(claim) + " FROM policy_spend WHERE id = ?", row -> row.getLong(1), claim.name());
            more[i] = Math.max(0, claim.amount() - before.orElse(0L));
            if (more[i] > 0 && more[i] > claim.maxDay() - sums.of(assetOf(claim))) {
                return Optional.of(new Excess(claim, before.isPresent()));
            }
        }
        for (int i = 0; i < more.length; i++) {
            add(sql, wallet, claims.get(i), more[i], nowMillis);
            sums.add(assetOf(claims.get(i)), more[i]);
        }
        return Optional.empty();
    }

    @Override
    public long counted(String wallet, @Nullable AssetId asset, long sinceMillis) {
        return spent.read(wallet, asset, sinceMillis);
    }

    private static String column(Claim claim) {
        return claim.asset() == null ? "cost" : "units";
    }

    private static @Nullable AssetId assetOf(Claim claim) {
        return claim.asset() == null ? null : claim.asset().id();
    }

    private static void add(Sql sql, String wallet, Claim claim, long more, long nowMillis) throws SQLException {
        AssetDefinition asset = claim.asset();
        sql.update(
                Sql.insert("policy_spend", "id, wallet_id, at, cost, asset, units, holders")
                        + " ON CONFLICT (id) DO UPDATE SET " + column(claim) + " = policy_spend." + column(claim)
                        + " + ?, holders = policy_spend.holders + 1",
                claim.name(),
                wallet,
                nowMillis,
                asset == null ? claim.amount() : 0L,
                asset == null ? null : asset.id().toHex(),
                asset == null ? null : claim.amount(),
                1,
                more);
    }

    @Override
    public void release(String name) {
        database.write(sql -> {
            Optional<String> wallet =
                    sql.first("SELECT wallet_id FROM policy_spend WHERE id = ?", row -> row.getString(1), name);
            if (wallet.isPresent()) {
                SpentSums sums = SpentSums.open(sql, wallet.get());
                sql.update("UPDATE policy_spend SET holders = holders - 1 WHERE id = ?", name);
                sums.delete("id = ? AND holders <= 0", name);
                sums.save();
            }
        });
    }

    /** A row has either the limits or one recipient. */
    private static Policy read(ResultSet row) throws SQLException {
        String recipient = row.getString("public_key");
        if (recipient != null) {
            return Policy.NONE.withRecipients(Set.of(PublicKey.fromHex(recipient)));
        }
        String assets = row.getString("assets");
        Policy coins = new Policy(
                Sql.nullableLong(row, "max_transfer"),
                Sql.nullableLong(row, "max_day"),
                Sql.nullableLong(row, "approval_above"),
                Set.of(),
                Map.of());
        return assets == null ? coins : coins.withAssets(AssetColumns.limits(assets));
    }

    private static @Nullable String assetsText(Policy policy) {
        return policy.assets().isEmpty() ? null : AssetColumns.encode(policy);
    }
}
