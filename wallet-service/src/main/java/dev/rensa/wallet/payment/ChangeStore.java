package dev.rensa.wallet.payment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Stores changes of transfers on their way to the replica that serves the account. All times are the database's. Safe for
 * threads and replicas.
 */
@Singleton
public final class ChangeStore {

    /** The replica that has asked for an older change is dead, and its client has no answer. */
    private static final long VALID_MILLIS = 10_000;

    /** Longer than anybody waits for an answer. */
    private static final long KEPT_MILLIS = 120_000;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Database database;

    /** A higher fee, or without a fee a cancellation. */
    public record Change(
            String id, TransferId transfer, @Nullable Amount fee, String actor) {}

    /** Without a refusal, the change is committed. */
    public record Answer(@Nullable Problem refusal) {}

    public ChangeStore(Database database) {
        this.database = database;
    }

    public void ask(Change change) {
        String now = database.dialect().nowMillis();
        Amount fee = change.fee();
        database.update("DELETE FROM forwarded_change WHERE asked_at + ? < " + now, KEPT_MILLIS);
        database.update(
                "INSERT INTO forwarded_change (id, transfer_id, fee, actor, state, asked_at)"
                        + " VALUES (?, ?, ?, ?, 'asked', " + now + ")",
                change.id(),
                change.transfer().value(),
                Sql.typed(fee == null ? null : fee.mon(), JDBCType.BIGINT),
                change.actor());
    }

    /** The recent changes that no replica has taken, oldest first. */
    public List<Change> asked() {
        return database.query(
                "SELECT id, transfer_id, fee, actor FROM forwarded_change WHERE state = 'asked' AND asked_at + ? > "
                        + database.dialect().nowMillis() + " ORDER BY asked_at",
                ChangeStore::read,
                VALID_MILLIS);
    }

    private static Change read(ResultSet row) throws SQLException {
        Long fee = Sql.nullableLong(row, "fee");
        return new Change(
                row.getString("id"),
                new TransferId(row.getString("transfer_id")),
                fee == null ? null : Amount.ofMon(fee),
                row.getString("actor"));
    }

    /** Only one call of this method or of {@link #withdraw} succeeds for a change. */
    public boolean take(Change change) {
        String take = "UPDATE forwarded_change SET state = 'taken' WHERE id = ? AND state = 'asked'";
        return database.update(take, change.id()) == 1;
    }

    public boolean withdraw(Change change) {
        return database.update("DELETE FROM forwarded_change WHERE id = ? AND state = 'asked'", change.id()) == 1;
    }

    public void answer(Change change, Answer answer) {
        String refusal = answer.refusal() == null
                ? null
                : JSON.valueToTree(answer.refusal()).toString();
        database.update(
                "UPDATE forwarded_change SET state = 'answered', refusal = ? WHERE id = ?",
                Sql.typed(refusal, JDBCType.VARCHAR),
                change.id());
    }

    public Optional<Answer> answerOf(Change change) {
        return database.first(
                "SELECT refusal FROM forwarded_change WHERE id = ? AND state = 'answered'",
                ChangeStore::readAnswer,
                change.id());
    }

    private static Answer readAnswer(ResultSet row) throws SQLException {
        String refusal = row.getString(1);
        try {
            return new Answer(refusal == null ? null : JSON.readValue(refusal, Problem.class));
        } catch (JsonProcessingException e) {
            throw new SQLException("the answer of another replica cannot be read", e);
        }
    }
}
