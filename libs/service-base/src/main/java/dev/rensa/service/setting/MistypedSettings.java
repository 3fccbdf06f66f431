package dev.rensa.service.setting;

import dev.rensa.protocol.text.Printable;
import dev.rensa.service.output.JsonLog;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/** Reports an unknown format of the log. */
@Singleton
class MistypedSettings {

    private static final Logger LOG = Logger.getLogger(MistypedSettings.class);

    /** Runs before the service's own start, which may fail because of the typo. */
    void report(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent start, Config config) {
        config.getOptionalValue(JsonLog.SETTING, String.class)
                .filter(format -> !Set.of(JsonLog.TEXT, JsonLog.JSON).contains(format))
                .ifPresent(format -> LOG.warnf(
                        "%s is %s, which counts as text. Set it to text or json.",
                        JsonLog.SETTING, Printable.quoted(format)));
    }
}
