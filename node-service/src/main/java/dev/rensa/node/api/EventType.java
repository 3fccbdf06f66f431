package dev.rensa.node.api;

import dev.rensa.service.http.ProblemException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The event types that a client can subscribe to. */
public enum EventType {
    BLOCK,
    REORGANISATION,
    TRANSACTION,
    PEER,
    VALIDATOR,
    /** The events of {@link #BLOCK} for a client that prefers the blocks themselves. No client can name it. */
    CERTIFIED_BLOCK;

    private static final Set<EventType> NAMED = EnumSet.range(BLOCK, VALIDATOR);

    /**
     * Reads a list such as {@code block,peer}.
     *
     * @return all types when nothing is asked for
     * @throws ProblemException if one is not known
     */
    static Set<EventType> parse(@Nullable String text) {
        if (text == null || text.isBlank()) {
            return EnumSet.copyOf(NAMED);
        }
        Set<EventType> types = EnumSet.noneOf(EventType.class);
        for (String name : text.split(",", -1)) {
            types.add(NAMED.stream()
                    .filter(type -> type.text().equals(name.strip()))
                    .findFirst()
                    .orElseThrow(() -> RequestChecks.malformed("`types` must be a comma-separated list of "
                            + NAMED.stream().map(EventType::text).collect(Collectors.joining(", ")))));
        }
        return types;
    }

    private String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
