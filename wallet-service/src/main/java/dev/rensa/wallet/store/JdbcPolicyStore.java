package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.PolicyStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Policies, their recipients, and what was counted, in three tables. */
public final class JdbcPolicyStore implements PolicyStore {

    private final Database database;

    public JdbcPolicyStore(Database database) {
        this.database = database;
    }

    /** Uses one statement, so that a concurrent change cannot mix the limits and recipients of two policies. */
    @Override
    public Optional<Policy> find(String wallet) {
        List<Policy> rows = database.query(
                "SELECT max_transfer, max_day, approval_above, public_key FROM policy"
                        + " LEFT JOIN policy_recipient ON policy_recipient.wallet_id = policy.wallet_id"
                        + " WHERE policy.wallet_id = ?",
                JdbcPolicyStore::read,
                wallet);
        return rows.stream().reduce(JdbcPolicyStore::joined);
    }

    @Override
    public void save(String wallet, Policy policy) {
        database.write(sql -> {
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
        });
    }

    @Override
    public Counted count(String name, String wallet, long cost, long maxDay, long nowMillis, long sinceMillis) {
        return database.writeAndGet(sql -> {
            lock(sql, wallet);
            sql.update("DELETE FROM policy_spend WHERE wallet_id = ? AND at <= ?", wallet, sinceMillis);
            Optional<Long> before =
                    sql.first("SELECT cost FROM policy_spend WHERE id = ?", row -> row.getLong(1), name);
            long more = Math.max(0, cost - before.orElse(0L));
            if (more > 0
                    && more > maxDay - sql.number("SELECT SUM(cost) FROM policy_spend WHERE wallet_id = ?", wallet)) {
                return before.isPresent() ? Counted.SMALLER_BEFORE : Counted.BEYOND_THE_LIMIT;
            }
            sql.update(
                    "INSERT INTO policy_spend (id, wallet_id, at, cost, holders) VALUES (?, ?, ?, ?, 1)"
                            + " ON CONFLICT (id) DO UPDATE SET cost = policy_spend.cost + ?,"
                            + " holders = policy_spend.holders + 1",
                    name,
                    wallet,
                    nowMillis,
                    cost,
                    more);
            return Counted.YES;
        });
    }

    @Override
    public void release(String name) {
        database.write(sql -> {
            sql.update(
                    "UPDATE policy SET changes = changes + 1"
                            + " WHERE wallet_id = (SELECT wallet_id FROM policy_spend WHERE id = ?)",
                    name);
            sql.update("UPDATE policy_spend SET holders = holders - 1 WHERE id = ?", name);
            sql.update("DELETE FROM policy_spend WHERE id = ? AND holders <= 0", name);
        });
    }

    /** Locks the policy of a wallet until the end of the transaction. */
    static void lock(Sql sql, String wallet) throws SQLException {
        sql.update("UPDATE policy SET changes = changes + 1 WHERE wallet_id = ?", wallet);
    }

    private static Policy read(ResultSet row) throws SQLException {
        String recipient = row.getString("public_key");
        return new Policy(
                Sql.nullableLong(row, "max_transfer"),
                Sql.nullableLong(row, "max_day"),
                Sql.nullableLong(row, "approval_above"),
                recipient == null ? Set.of() : Set.of(PublicKey.fromHex(recipient)));
    }

    private static Policy joined(Policy first, Policy second) {
        Set<PublicKey> recipients = new HashSet<>(first.recipients());
        recipients.addAll(second.recipients());
        return first.withRecipients(recipients);
    }
}
