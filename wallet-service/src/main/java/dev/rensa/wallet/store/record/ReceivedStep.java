package dev.rensa.wallet.store.record;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * What can change in a received payment. The payment's row has the last step, and the event log has each announced one.
 *
 * @param orphanings how often the payment has lost its block, with this step
 */
public record ReceivedStep(
        ReceivedState state,
        int version,
        int orphanings,
        long height,
        int position,
        BlockHash block,
        long blockAtMillis) {
    public static final String COLUMNS = "state, version, orphanings, height, position, block, block_at";

    public static ReceivedStep of(ReceivedPayment payment, int orphanings) {
        return new ReceivedStep(
                payment.state(),
                payment.version(),
                orphanings,
                payment.height(),
                payment.position(),
                payment.block(),
                payment.blockAtMillis());
    }

    public static ReceivedStep read(ResultSet row) throws SQLException {
        return new ReceivedStep(
                ReceivedState.ofCode(row.getString("state")),
                row.getInt("version"),
                row.getInt("orphanings"),
                row.getLong("height"),
                row.getInt("position"),
                BlockHash.of(row.getBytes("block")),
                row.getLong("block_at"));
    }

    /** The following step, for the same block. */
    public ReceivedStep next(ReceivedState next) {
        return new ReceivedStep(
                next,
                version + 1,
                orphanings + (next == ReceivedState.ORPHANED ? 1 : 0),
                height,
                position,
                block,
                blockAtMillis);
    }

    /** The values of {@link #COLUMNS}. */
    public List<Object> values() {
        return List.of(state.code(), version, orphanings, height, position, block, blockAtMillis);
    }
}
