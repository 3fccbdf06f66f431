package dev.rensa.wallet.store.search;

import dev.rensa.service.database.Database;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.step.StepKind;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells from the audit log which transfers the chain has lost. The log is complete, whichever version wrote it. */
public final class LostRows {
    /** The number of the last event that reported lost blocks; 0 if there is none. */
    private static final String LAST_LOSS =
            "(SELECT COALESCE(MAX(seq), 0) FROM divergence WHERE type = 'chain.behind')";

    /**
     * Selects, among transfers that are not final, those that were. If the database has gone back together with the
     * chain, the log lacks that step. A transfer then counts if it was open in the backup, or was found in a block.
     * The version spares the search in the log for ordinary open transfers.
     */
    public static final String WAS_FINAL = """
        kind <> '%2$s' AND (transfer.version > 3 OR %1$s > 0)
        AND (SELECT 1 FROM transfer_event AS step WHERE step.transfer_id = transfer.id AND (step.state = 'final'
            OR (%3$s AND step.seq < %1$s) OR (%4$s AND %1$s > 0)) LIMIT 1) = 1
        """.formatted(
                    LAST_LOSS,
                    Transfer.GAP_FILLER,
                    StepKind.RESTORED.matchesSql("step.cause"),
                    StepKind.RECOGNISED.matchesSql("step.cause"));

    private LostRows() {}

    /** The heights at which the selected transfers were last mined. A row forgets the height when its block is lost. */
    public static Map<TransferId, Long> lastHeights(Database database, String where, Object... parameters) {
        return database
                .query(
                        "SELECT id, (SELECT cause FROM transfer_event WHERE transfer_id = transfer.id AND "
                                + StepKind.MINED.matchesSql("cause")
                                + " ORDER BY transfer_event.version DESC LIMIT 1) FROM transfer"
                                + where,
                        row -> Map.entry(new TransferId(row.getString(1)), heightIn(row.getString(2))),
                        parameters)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static long heightIn(@Nullable String cause) {
        return cause == null ? LostTransfer.UNKNOWN_HEIGHT : StepKind.minedHeight(cause);
    }
}
