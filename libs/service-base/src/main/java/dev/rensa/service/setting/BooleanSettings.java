package dev.rensa.service.setting;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;
import jakarta.annotation.Priority;
import java.io.Serial;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

/**
 * Reads every boolean setting as SmallRye Config does, and remembers those with an unknown word. This includes the
 * settings of Quarkus.
 */
// The built-in converter has priority 1.
@Priority(200)
public final class BooleanSettings implements Converter<Boolean> {

    @Serial
    private static final long serialVersionUID = 1L;

    private static final Set<String> TRUE = Set.of("true", "1", "yes", "y", "on", "ja", "j", "si", "sim", "oui");
    private static final Set<String> FALSE = Set.of("false", "0", "no", "n", "off", "nein", "não", "non");

    /** A converter gets only the value. The thread has looked it up just before, so this is its name. */
    private static final ThreadLocal<String> LAST_NAME = ThreadLocal.withInitial(() -> "A setting");

    private static final Map<String, String> MISTYPED = new ConcurrentHashMap<>();

    /** The names and values of the mistyped settings that this process has read. */
    static SortedMap<String, String> mistyped() {
        return new TreeMap<>(MISTYPED);
    }

    @Override
    public @Nullable Boolean convert(String value) {
        String word = value.trim().toLowerCase(Locale.ROOT);
        if (word.isEmpty()) {
            return null;
        }
        if (!TRUE.contains(word) && !FALSE.contains(word)) {
            MISTYPED.put(LAST_NAME.get(), value);
        }
        return TRUE.contains(word);
    }

    /** Notes the name of each setting that is looked up. It runs outside of profiles and expressions. */
    @Priority(Priorities.APPLICATION)
    public static final class Names implements ConfigSourceInterceptor {

        @Serial
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
            ConfigValue value = context.proceed(name);
            LAST_NAME.set(name);
            return value;
        }
    }
}
