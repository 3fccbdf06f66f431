package dev.rensa.wallet.joint;

import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.JointProposal;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.FollowedBlock;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores proposals and the keys of their requests. Writers hold the lock of their account. Thread-safe. */
@Singleton
public final class ProposalStore {

    /** An account keeps so many proposals that were neither carried out nor requested here with a key. */
    private static final int MAX_UNPAID = 1_000;

    /** Those of all open nonces, and as many that were carried out. */
    private static final int MAX_TWINS = 2 * JointProposal.OPEN_NONCES;

    private static final String COLUMNS = "joint_id, digest, place, nonce, revision, declines, terms, proposal, state,"
            + " seen_at, reopenings, mined, ended_at, ended_by, height, block, refusal_code, refusal";

    private static final String SELECT = "SELECT " + COLUMNS + " FROM joint_proposal AS p";
    private static final String OF_ACCOUNT = SELECT + " WHERE joint_id = ? AND ";
    private static final String UNPAID = "state IN ('cancelled', 'lost', 'signers-changed', 'discarded')";

    /** A decline is shown on the proposals that it declines, if there are any. */
    private static final String IS_SHOWN = "(declines = 0 OR NOT EXISTS (SELECT 1 FROM joint_proposal AS other"
            + " WHERE other.joint_id = p.joint_id AND other.nonce = p.nonce AND other.revision = p.revision"
            + " AND other.declines = 0 AND other.state <> 'discarded'))";

    private final Database database;

    /** What an idempotency key was used for. */
    record Request(Hash hash, Hash digest) {}

    public ProposalStore(Database database) {
        this.database = database;
    }

    Optional<StoredProposal> find(JointAccount account, Hash digest) {
        return database.first(OF_ACCOUNT + "digest = ?", ProposalStore::read, account.id(), digest);
    }

    /** By nonce, and then the oldest first. {@link AccountEdit} limits their number. */
    List<StoredProposal> open(JointAccount account) {
        return database.query(OF_ACCOUNT + "state = 'open' ORDER BY nonce, place", ProposalStore::read, account.id());
    }

    /** Those whose state the account's transactions from a nonce on can change. */
    List<StoredProposal> undecidedOrFrom(JointAccount account, long nonce) {
        return database.query(
                OF_ACCOUNT + "(state IN ('open', 'unknown') OR (state IN ('cancelled', 'lost', 'signers-changed')"
                        + " AND nonce >= ?)) ORDER BY nonce, place",
                ProposalStore::read,
                account.id(),
                nonce);
    }

    /** The lowest nonce whose outcome is open or unknown. */
    Optional<Long> firstUndecidedNonce(JointAccount account) {
        return database.first(
                "SELECT nonce FROM joint_proposal WHERE joint_id = ? AND state IN ('open', 'unknown')"
                        + " ORDER BY nonce LIMIT 1",
                row -> row.getLong(1),
                account.id());
    }

    /** The last one that was carried out with a nonce up to this one. */
    Optional<StoredProposal> carriedOutUpTo(JointAccount account, long nonce) {
        return database.first(
                OF_ACCOUNT + "state = 'carried-out' AND nonce <= ? ORDER BY nonce DESC LIMIT 1",
                ProposalStore::read,
                account.id(),
                nonce);
    }

    /** The first transaction in the blocks that the wallet has read without a gap. */
    Optional<StoredProposal> firstCarriedOut(JointAccount account) {
        return database.first(
                OF_ACCOUNT + "state = 'carried-out' AND height >= ? ORDER BY nonce LIMIT 1",
                ProposalStore::read,
                account.id(),
                account.coverage().from());
    }

    /** How many nonces from one and below another have a known transaction. */
    long countCarriedOut(JointAccount account, long from, long below) {
        return database.number(
                "SELECT COUNT(*) FROM joint_proposal WHERE joint_id = ? AND state = 'carried-out' AND nonce >= ?"
                        + " AND nonce < ?",
                account.id(),
                from,
                below);
    }

    /** The latest proposals that do the same as a draft, and that are open or may have been carried out. */
    List<StoredProposal> twins(JointAccount account, JointDraft draft) {
        return database.query(
                OF_ACCOUNT + "terms = ? AND state IN ('open', 'carried-out', 'unknown') ORDER BY nonce DESC LIMIT ?",
                ProposalStore::read,
                account.id(),
                Drafts.terms(draft),
                MAX_TWINS);
    }

    /** Proposals that do the same as a draft, are open or may have been paid since a time, and have no known request. */
    List<StoredProposal> unrequestedTwins(JointAccount account, JointDraft draft, long sinceMillis) {
        return database.query(
                OF_ACCOUNT + "terms = ? AND (state = 'open' OR ended_at >= ?) AND NOT " + UNPAID
                        + " AND digest NOT IN (SELECT digest FROM joint_request WHERE joint_id = ?) LIMIT ?",
                ProposalStore::read,
                account.id(),
                Drafts.terms(draft),
                sinceMillis,
                account.id(),
                MAX_TWINS);
    }

    /** The proposals that a decline concerns. */
    List<StoredProposal> declinedBy(StoredProposal decline) {
        return database.query(
                OF_ACCOUNT + "nonce = ? AND revision = ? AND declines = 0 AND state <> 'discarded' ORDER BY place",
                ProposalStore::read,
                decline.joint(),
                decline.nonce(),
                decline.draft().policy().number());
    }

    /**
     * A page of the proposals of some accounts, the newest first.
     *
     * @param isOpen null for all states
     */
    List<StoredProposal> page(
            List<JointAccount> accounts, @Nullable Boolean isOpen, @Nullable String before, int limit) {
        if (accounts.isEmpty()) {
            return List.of();
        }
        return database.query(
                SELECT + " WHERE joint_id IN " + Sql.placeholders(accounts.size()) + " AND place < ? AND " + IS_SHOWN
                        + (isOpen == null ? "" : isOpen ? " AND state = 'open'" : " AND state <> 'open'")
                        + " ORDER BY place DESC LIMIT ?",
                ProposalStore::read,
                accounts.stream().map(JointAccount::id).toList(),
                // It sorts after all hexadecimal digits.
                Objects.requireNonNullElse(before, "g"),
                limit);
    }

    void save(StoredProposal stored) {
        Optional<StoredProposal.End> end = Optional.ofNullable(stored.end());
        Optional<FollowedBlock> block = end.map(StoredProposal.End::block);
        Optional<StoredProposal.Refusal> refusal = Optional.ofNullable(stored.refusal());
        database.write(sql -> {
            sql.update("DELETE FROM joint_proposal WHERE joint_id = ? AND digest = ?", stored.joint(), stored.digest());
            sql.update(
                    Sql.insert("joint_proposal", COLUMNS),
                    stored.joint(),
                    stored.digest(),
                    stored.place(),
                    stored.nonce(),
                    stored.draft().policy().number(),
                    stored.isDecline() ? 1 : 0,
                    Drafts.terms(stored.draft()),
                    stored.proposal().toBytes(),
                    stored.state().code(),
                    stored.seenAtMillis(),
                    stored.reopenings(),
                    orNull(Optional.ofNullable(stored.mined()).map(Transaction::toBytes), JDBCType.BINARY),
                    orNull(end.map(StoredProposal.End::atMillis), JDBCType.BIGINT),
                    orNull(end.map(StoredProposal.End::transaction), JDBCType.BINARY),
                    orNull(block.map(FollowedBlock::height), JDBCType.BIGINT),
                    orNull(block.map(FollowedBlock::hash), JDBCType.BINARY),
                    orNull(refusal.map(StoredProposal.Refusal::code), JDBCType.VARCHAR),
                    orNull(refusal.map(StoredProposal.Refusal::detail), JDBCType.VARCHAR));
        });
    }

    /** Notes a node's last answer about an open proposal. It needs no lock, because the next round repeats it. */
    void note(StoredProposal stored, Optional<StoredProposal.Refusal> refusal) {
        if (!refusal.equals(Optional.ofNullable(stored.refusal()))) {
            database.update(
                    "UPDATE joint_proposal SET refusal_code = ?, refusal = ? WHERE joint_id = ? AND digest = ?"
                            + " AND state = 'open'",
                    orNull(refusal.map(StoredProposal.Refusal::code), JDBCType.VARCHAR),
                    orNull(refusal.map(StoredProposal.Refusal::detail), JDBCType.VARCHAR),
                    stored.joint(),
                    stored.digest());
        }
    }

    /** Deletes the oldest proposals that have ended unpaid, beyond their limit. */
    void trim(JointAccount account) {
        database.update(
                "DELETE FROM joint_proposal WHERE joint_id = ? AND " + UNPAID
                        + " AND place <= (SELECT place FROM joint_proposal WHERE joint_id = ? AND " + UNPAID
                        + " ORDER BY place DESC LIMIT 1 OFFSET " + MAX_UNPAID + ")"
                        + " AND digest NOT IN (SELECT digest FROM joint_request WHERE joint_id = ?)",
                account.id(),
                account.id(),
                account.id());
    }

    Optional<Request> request(JointAccount account, String key) {
        return database.first(
                "SELECT request_hash, digest FROM joint_request WHERE joint_id = ? AND request_key = ?",
                row -> new Request(Hash.of(row.getBytes(1)), Hash.of(row.getBytes(2))),
                account.id(),
                key);
    }

    void save(JointAccount account, String key, Request request) {
        database.update(
                Sql.insert("joint_request", "joint_id, request_key, request_hash, digest"),
                account.id(),
                key,
                request.hash(),
                request.digest());
    }

    private static Object orNull(Optional<?> value, JDBCType type) {
        return Sql.typed(value.orElse(null), type);
    }

    private static StoredProposal read(ResultSet row) throws SQLException {
        byte[] mined = row.getBytes("mined");
        String refusal = row.getString("refusal_code");
        return new StoredProposal(
                row.getString("joint_id"),
                Hash.of(row.getBytes("digest")),
                ByteReader.decodeAll(row.getBytes("proposal"), JointProposal::read),
                row.getInt("declines") == 1,
                row.getLong("seen_at"),
                row.getInt("reopenings"),
                mined == null ? null : Transaction.decode(mined),
                readEnd(row),
                refusal == null ? null : new StoredProposal.Refusal(refusal, row.getString("refusal")));
    }

    private static StoredProposal.@Nullable End readEnd(ResultSet row) throws SQLException {
        ProposalState state = ProposalState.ofCode(row.getString("state"));
        byte[] transaction = row.getBytes("ended_by");
        byte[] block = row.getBytes("block");
        return state == ProposalState.OPEN
                ? null
                : new StoredProposal.End(
                        state,
                        row.getLong("ended_at"),
                        transaction == null ? null : TransactionId.of(transaction),
                        block == null ? null : new FollowedBlock(row.getLong("height"), BlockHash.of(block)));
    }
}
