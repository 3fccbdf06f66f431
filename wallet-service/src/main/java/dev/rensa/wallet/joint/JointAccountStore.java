package dev.rensa.wallet.joint;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.joint.JointPolicy;
import dev.rensa.protocol.joint.PolicyRevision;
import dev.rensa.protocol.joint.SignerKey;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.FollowedBlock;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Stores the joint accounts of wallets. Thread-safe. */
@Singleton
public final class JointAccountStore {

    private static final String COLUMNS = "id, wallet_id, network, account, name, own_key, names, first_policy,"
            + " created_at, claim_nonce, claim_height, claim_balance, claim_revision, claim_policy, read_from,"
            + " read_height, read_block, lacks_blocks";

    private static final String SELECT = "SELECT " + COLUMNS + " FROM joint_account";

    private final Database database;

    public JointAccountStore(Database database) {
        this.database = database;
    }

    /** False if its wallet has it already. */
    boolean add(JointAccount account) {
        JointPolicy first = account.firstPolicy();
        int added = database.update(
                Sql.insert("joint_account", COLUMNS) + " ON CONFLICT (id) DO NOTHING",
                account.id(),
                account.wallet().value(),
                account.network(),
                account.key(),
                account.name(),
                account.ownKey().toHex(),
                lines(account.names()),
                Sql.typed(first == null ? null : first.toBytes(), JDBCType.BINARY),
                account.createdAtMillis(),
                values(account.claim()),
                values(account.coverage()));
        return added == 1;
    }

    /** The accounts of all wallets in a network, by name. */
    public List<JointAccount> list(BlockHash network) {
        return database.query(SELECT + " WHERE network = ? ORDER BY name, id", JointAccountStore::read, network);
    }

    Optional<JointAccount> find(String id) {
        return database.first(SELECT + " WHERE id = ?", JointAccountStore::read, id);
    }

    /** Runs work in one transaction, while no other one changes the account. Empty if the account was removed. */
    <T> Optional<T> locked(String id, Function<JointAccount, T> work) {
        return database.inTransaction(() -> {
            database.update("UPDATE joint_account SET read_from = read_from WHERE id = ?", id);
            return find(id).map(work);
        });
    }

    void rename(JointAccount account, String name, Map<SignerKey, String> names) {
        database.update("UPDATE joint_account SET name = ?, names = ? WHERE id = ?", name, lines(names), account.id());
    }

    void save(JointAccount account, JointAccount.Claim claim) {
        database.update(
                "UPDATE joint_account SET claim_nonce = ?, claim_height = ?, claim_balance = ?, claim_revision = ?,"
                        + " claim_policy = ? WHERE id = ?",
                values(claim),
                account.id());
    }

    void save(JointAccount account, JointAccount.Coverage coverage) {
        database.update(
                "UPDATE joint_account SET read_from = ?, read_height = ?, read_block = ?, lacks_blocks = ? WHERE id = ?",
                values(coverage),
                account.id());
    }

    /** Removes it with its proposals. Their events and idempotency keys stay. */
    void remove(JointAccount account) {
        database.write(sql -> {
            sql.update("DELETE FROM joint_account WHERE id = ?", account.id());
            sql.update("DELETE FROM joint_proposal WHERE joint_id = ?", account.id());
        });
    }

    private static List<Object> values(JointAccount.Claim claim) {
        return List.of(
                claim.nextNonce(),
                claim.height(),
                claim.balance(),
                claim.policy().number(),
                claim.policy().policy().toBytes());
    }

    private static List<Object> values(JointAccount.Coverage coverage) {
        return List.of(coverage.from(), coverage.tip().height(), coverage.tip().hash(), coverage.lacksOlder() ? 1 : 0);
    }

    private static String lines(Map<SignerKey, String> names) {
        return names.entrySet().stream()
                .map(each -> each.getValue() + "=" + each.getKey().toHex())
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private static JointAccount read(ResultSet row) throws SQLException {
        byte[] first = row.getBytes("first_policy");
        return new JointAccount(
                new WalletId(row.getString("wallet_id")),
                BlockHash.of(row.getBytes("network")),
                PublicKey.of(row.getBytes("account")),
                row.getString("name"),
                SignerKey.fromHex(row.getString("own_key")),
                row.getString("names")
                        .lines()
                        .map(line -> line.split("=", 2))
                        .collect(Collectors.toUnmodifiableMap(line -> SignerKey.fromHex(line[1]), line -> line[0])),
                first == null ? null : ByteReader.decodeAll(first, JointPolicy::read),
                row.getLong("created_at"),
                new JointAccount.Claim(
                        row.getLong("claim_nonce"),
                        row.getLong("claim_height"),
                        row.getLong("claim_balance"),
                        new PolicyRevision(
                                row.getLong("claim_revision"),
                                ByteReader.decodeAll(row.getBytes("claim_policy"), JointPolicy::read))),
                new JointAccount.Coverage(
                        row.getLong("read_from"),
                        new FollowedBlock(row.getLong("read_height"), BlockHash.of(row.getBytes("read_block"))),
                        row.getInt("lacks_blocks") == 1));
    }
}
