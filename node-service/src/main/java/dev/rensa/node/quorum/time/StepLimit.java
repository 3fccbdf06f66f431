package dev.rensa.node.quorum.time;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.genesis.Genesis;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.LongPredicate;

/**
 * Limits how far one block moves ledger time. Clocks with a common source can all be wrong, and ledger time never
 * goes back.
 *
 * @param isEnforced true on a network without the public faucet
 * @param confirmed a date that the operator has checked
 */
public record StepLimit(boolean isEnforced, Optional<LocalDate> confirmed) {

    public static final StepLimit NONE = new StepLimit(false, Optional.empty());

    /** A network that was stopped for a long weekend goes on by itself. */
    private static final Duration MAX_STEP = Duration.ofDays(4);

    /** If no point expires, a wrong step only holds ledger time until the real time has reached it. */
    private static final Duration MAX_STEP_WITHOUT_EXPIRY = Duration.ofDays(31);

    /** Wrong clocks keep running after the step. The operator gets so long to notice them before a point expires. */
    private static final Duration TIME_TO_NOTICE = Duration.ofDays(31);

    /**
     * Whether a block with this time may follow the parent.
     *
     * @param expiresPoints whether a block with a given time lets points expire
     */
    boolean permits(Genesis genesis, BlockHeader parent, long timeMillis, LongPredicate expiresPoints) {
        boolean mayHavePoints = parent.version() >= RulesVersion.ASSETS
                && (parent.height() > 0 || !genesis.assetEntries().isEmpty());
        long overdueMillis = timeMillis
                - parent.timestampMillis()
                - genesis.quorum().orElseThrow().heartbeatMillis();
        return !isEnforced
                || !mayHavePoints
                || overdueMillis <= MAX_STEP.toMillis()
                || isConfirmed(timeMillis)
                || (overdueMillis <= MAX_STEP_WITHOUT_EXPIRY.toMillis()
                        && !expiresPoints.test(timeMillis + TIME_TO_NOTICE.toMillis()));
    }

    /** A mistyped year must not permit all times before it. */
    private boolean isConfirmed(long timeMillis) {
        return confirmed
                .map(date -> Duration.between(
                        date.atStartOfDay(ZoneOffset.UTC).toInstant(), Instant.ofEpochMilli(timeMillis)))
                .filter(distance -> distance.abs().compareTo(MAX_STEP) <= 0)
                .isPresent();
    }
}
