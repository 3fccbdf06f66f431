package dev.rensa.service.setting;

import dev.rensa.service.output.Printable;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import org.jboss.logging.Logger;

/** Reports the typos that {@link BooleanSettings} has found. */
@Singleton
class MistypedSettings {

    private static final Logger LOG = Logger.getLogger(MistypedSettings.class);

    /** Runs before the service's own start, which may fail because of the typo. */
    void report(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent start, MeterRegistry meters) {
        BooleanSettings.mistyped()
                .forEach((name, value) -> LOG.warnf(
                        "%s is %s, which counts as false. Set it to true or false.", name, Printable.quoted(value)));
        Gauge.builder(
                        "rensa.settings.mistyped",
                        () -> BooleanSettings.mistyped().size())
                .description("Boolean settings whose value is neither true nor false")
                .register(meters);
    }
}
