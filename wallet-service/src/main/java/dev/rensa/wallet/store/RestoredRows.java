package dev.rensa.wallet.store;

import dev.rensa.service.database.Sql;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.step.StepKind;
import java.sql.SQLException;

/** Marks what was open in a backup: transfers, each with a line in its audit log, and approvals. */
final class RestoredRows {

    private static final String HELD =
            StepKind.RESTORED.cause(" before it was signed. The original wallet may have paid it "
                    + "since, so it is held until it is found on the chain, released or cancelled");

    private static final String OPEN = StepKind.RESTORED.cause(": its state is being checked on the chain");

    private RestoredRows() {}

    static void mark(Sql sql, long nowMillis) throws SQLException {
        // Unsigned transfers release their nonces, because the chain may have used them since.
        sql.update(
                "UPDATE transfer SET state = 'requested', nonce = NULL, version = version + 1, updated_at = ?,"
                        + " reason_code = ?, reason = ? WHERE state IN ('requested', 'reserved')",
                nowMillis,
                Transfer.RESTORED,
                HELD);
        // A signed transfer may have been reported as final since. It must not be cancelled for its age.
        sql.update(
                "UPDATE transfer SET version = version + 1, updated_at = ?, expires_at = NULL"
                        + " WHERE state IN ('signed', 'submitted', 'mined')",
                nowMillis);
        sql.update("INSERT INTO transfer_event (transfer_id, version, at, state, actor, cause, seq, untimed)"
                + " SELECT id, version, updated_at, state, 'wallet',"
                + " CASE WHEN state = 'requested' THEN '" + HELD + "' ELSE '" + OPEN + "' END,"
                + " (SELECT last FROM event_counter WHERE id = 1) + ROW_NUMBER() OVER (ORDER BY id), 1 FROM transfer"
                + " WHERE state IN ('requested', 'signed', 'submitted', 'mined')");
        sql.update(
                "UPDATE event_counter SET epoch = ?, last = (SELECT MAX(seq) FROM (SELECT seq FROM transfer_event"
                        + " UNION ALL SELECT last FROM event_counter) AS numbers) WHERE id = 1",
                nowMillis);
        sql.update("UPDATE approval SET restored = 1 WHERE " + JdbcApprovalStore.OPEN);
    }
}
