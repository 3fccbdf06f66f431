package dev.rensa.service.description;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A pattern such as {@code fee|arrival} lists the permitted words. Messages and OpenAPI documents show it as a list. */
public final class Choices {
    private Choices() {}

    /** The words, or none if the pattern is of another kind. */
    public static List<String> of(@Nullable String pattern) {
        return pattern != null && pattern.matches("[a-z-]+(\\|[a-z-]+)+") ? List.of(pattern.split("\\|")) : List.of();
    }
}
