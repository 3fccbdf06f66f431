package dev.rensa.wallet.store.search;

import dev.rensa.wallet.store.record.StoredTransfer;
import dev.rensa.wallet.store.record.TransferFlag;
import dev.rensa.wallet.store.record.TransferRows;
import dev.rensa.wallet.transfer.LostTransfer;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferEvent;
import dev.rensa.wallet.transfer.step.StepKind;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Tells from their histories which transfers the chain has lost. */
public final class LostRows {
    /** The number of the last event that reported lost blocks; 0 if there is none. */
    private static final String LAST_LOSS =
            "(SELECT COALESCE(MAX(seq), 0) FROM divergence WHERE type = 'chain.behind')";

    /**
     * Selects, among transfers that are not final, those that were. If the database has gone back together with the
     * chain, the history lacks that step. A transfer then counts if it was open in the backup, or was found in a block.
     */
    public static final String WAS_FINAL = "kind <> '%2$s' AND (%3$s OR restored_seq < %1$s OR (%4$s AND %1$s > 0))"
            .formatted(
                    LAST_LOSS,
                    Transfer.GAP_FILLER,
                    TransferFlag.WAS_FINAL.isSetSql(),
                    TransferFlag.WAS_RECOGNISED.isSetSql());

    private LostRows() {}

    /** Reads a transfer with the height at which it was last mined. Only the history keeps the height of a lost block. */
    public static LostTransfer read(ResultSet row) throws SQLException {
        StoredTransfer stored = TransferRows.readWithHistory(row);
        long height = stored.history().reversed().stream()
                .map(TransferEvent::cause)
                .filter(StepKind.MINED::matches)
                .findFirst()
                .map(StepKind::minedHeight)
                .orElse(LostTransfer.UNKNOWN_HEIGHT);
        return new LostTransfer(stored.transfer(), height);
    }
}
