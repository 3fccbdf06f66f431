package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.PolicyStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.PreparedBatch;

/** Policies, their recipients, and what was counted, in three tables. */
public final class JdbcPolicyStore implements PolicyStore {

    private final Database database;

    public JdbcPolicyStore(Database database) {
        this.database = database;
    }

    /** Limits and recipients by one statement: between two another policy may be set, and theirs would be mixed. */
    @Override
    public Optional<Policy> find(String wallet) {
        List<Policy> rows = database.read(
                sql -> sql.createQuery("SELECT max_transfer, max_day, approval_above, public_key FROM policy LEFT JOIN"
                                + " policy_recipient ON policy_recipient.wallet_id = policy.wallet_id WHERE"
                                + " policy.wallet_id = :wallet")
                        .bind("wallet", wallet)
                        .map((row, _) -> read(row))
                        .list());
        return rows.stream().reduce(JdbcPolicyStore::joined);
    }

    @Override
    public void save(String wallet, Policy policy) {
        database.change("the policy of wallet " + wallet, sql -> {
            sql.createUpdate("INSERT INTO policy (wallet_id, max_transfer, max_day, approval_above, changes)"
                            + " VALUES (:wallet, :maxTransfer, :maxDay, :approvalAbove, 0) ON CONFLICT (wallet_id)"
                            + " DO UPDATE SET max_transfer = :maxTransfer, max_day = :maxDay, approval_above ="
                            + " :approvalAbove")
                    .bind("wallet", wallet)
                    .bind("maxTransfer", policy.maxTransfer())
                    .bind("maxDay", policy.maxDay())
                    .bind("approvalAbove", policy.approvalAbove())
                    .execute();
            sql.execute("DELETE FROM policy_recipient WHERE wallet_id = ?", wallet);
            PreparedBatch insert =
                    sql.prepareBatch("INSERT INTO policy_recipient (wallet_id, public_key) VALUES (:wallet, :key)");
            for (PublicKey recipient : policy.recipients()) {
                insert.bind("wallet", wallet).bind("key", recipient.toHex()).add();
            }
            return insert.execute();
        });
    }

    @Override
    public Counted count(String name, String wallet, long cost, long maxDay, long nowMillis, long sinceMillis) {
        return database.change("the spending of wallet " + wallet, sql -> {
            lock(sql, wallet);
            sql.createUpdate("DELETE FROM policy_spend WHERE wallet_id = :wallet AND at <= :sinceMillis")
                    .bind("wallet", wallet)
                    .bind("sinceMillis", sinceMillis)
                    .execute();
            Optional<Long> before = sql.createQuery("SELECT cost FROM policy_spend WHERE id = :name")
                    .bind("name", name)
                    .mapTo(long.class)
                    .findOne();
            long more = Math.max(0, cost - before.orElse(0L));
            if (more > 0 && more > maxDay - spent(sql, wallet)) {
                return before.isPresent() ? Counted.SMALLER_BEFORE : Counted.BEYOND_THE_LIMIT;
            }
            sql.createUpdate("INSERT INTO policy_spend (id, wallet_id, at, cost, holders) VALUES (:name, :wallet,"
                            + " :nowMillis, :cost, 1) ON CONFLICT (id) DO UPDATE SET cost = policy_spend.cost +"
                            + " :more, holders = policy_spend.holders + 1")
                    .bind("name", name)
                    .bind("wallet", wallet)
                    .bind("nowMillis", nowMillis)
                    .bind("cost", cost)
                    .bind("more", more)
                    .execute();
            return Counted.YES;
        });
    }

    @Override
    public void release(String name) {
        database.change("released spending", sql -> {
            sql.createUpdate("UPDATE policy SET changes = changes + 1 WHERE wallet_id = (SELECT wallet_id FROM"
                            + " policy_spend WHERE id = :name)")
                    .bind("name", name)
                    .execute();
            sql.execute("UPDATE policy_spend SET holders = holders - 1 WHERE id = ?", name);
            return sql.execute("DELETE FROM policy_spend WHERE id = ? AND holders <= 0", name);
        });
    }

    /** Locks the policy of a wallet until the end of the transaction. */
    static void lock(Handle sql, String wallet) {
        sql.execute("UPDATE policy SET changes = changes + 1 WHERE wallet_id = ?", wallet);
    }

    private static Policy read(ResultSet row) throws SQLException {
        String recipient = row.getString("public_key");
        return new Policy(
                NullableLong.get(row, "max_transfer"),
                NullableLong.get(row, "max_day"),
                NullableLong.get(row, "approval_above"),
                recipient == null ? Set.of() : Set.of(PublicKey.fromHex(recipient)));
    }

    private static Policy joined(Policy first, Policy second) {
        Set<PublicKey> recipients = new HashSet<>(first.recipients());
        recipients.addAll(second.recipients());
        return new Policy(first.maxTransfer(), first.maxDay(), first.approvalAbove(), recipients);
    }

    private static long spent(Handle sql, String wallet) {
        return sql.createQuery("SELECT COALESCE(SUM(cost), 0) FROM policy_spend WHERE wallet_id = :wallet")
                .bind("wallet", wallet)
                .mapTo(long.class)
                .one();
    }
}
