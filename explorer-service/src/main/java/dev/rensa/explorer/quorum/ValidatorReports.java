package dev.rensa.explorer.quorum;

import dev.rensa.explorer.observe.NodeReportCache;
import dev.rensa.explorer.observe.NodeView;
import dev.rensa.explorer.observe.ObservedNode;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.ValidatorsView;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Keeps what each node says about the validators. */
public final class ValidatorReports extends NodeReportCache<ValidatorsView> {

    /** Maximum delay before a page shows that no block becomes final. */
    private static final long POLL_INTERVAL_MILLIS = 2_000;

    public ValidatorReports(LongSupplier clock) {
        super(clock, POLL_INTERVAL_MILLIS);
    }

    @Override
    protected Optional<ValidatorsView> request(NodeView node, ObservedNode client) {
        return node.report()
                .filter(report -> StatusView.QUORUM.equals(report.status().consensus()))
                .flatMap(_ -> client.validators())
                .filter(ValidatorReportCheck::isValid);
    }
}
