package dev.rensa.service.setting;

import jakarta.annotation.Priority;
import java.io.Serial;
import java.util.Locale;
import java.util.Set;
import org.eclipse.microprofile.config.spi.Converter;
import org.jspecify.annotations.Nullable;

/**
 * Reads every boolean setting as SmallRye Config does, but refuses an unknown word, which would count as false.
 * This includes the settings of Quarkus.
 */
// The built-in converter has priority 1.
@Priority(200)
public final class BooleanSettings implements Converter<Boolean> {

    @Serial
    private static final long serialVersionUID = 1L;

    private static final Set<String> TRUE = Set.of("true", "1", "yes", "y", "on", "ja", "j", "si", "sim", "oui");
    private static final Set<String> FALSE = Set.of("false", "0", "no", "n", "off", "nein", "não", "non");

    @Override
    public @Nullable Boolean convert(String value) {
        String word = value.trim().toLowerCase(Locale.ROOT);
        if (word.isEmpty()) {
            return null;
        }
        if (!TRUE.contains(word) && !FALSE.contains(word)) {
            throw new IllegalArgumentException("set it to true or false");
        }
        return TRUE.contains(word);
    }
}
