package dev.rensa.node.app.report;

import io.micrometer.core.instrument.config.MeterFilter;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Filters out the framework's meters that the node does not publish. */
@Singleton
class FrameworkMeters {

    /**
     * The framework registers this gauge once per event loop group, without a tag that tells them apart: all but the
     * first are ignored with a warning, and the first alone is meaningless.
     */
    private static final String AMBIGUOUS = "netty.eventexecutor.workers";

    @Produces
    @Singleton
    MeterFilter withoutAmbiguous() {
        return MeterFilter.deny(id -> id.getName().equals(AMBIGUOUS));
    }
}
