package dev.rensa.service.node;

import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Outage;
import java.util.Objects;
import java.util.stream.Stream;

/** A node did not respond, or its response cannot be read. The message is a sentence for people. */
public class NodeUnavailableException extends RuntimeException implements Outage {

    private static final long serialVersionUID = 1L;

    public NodeUnavailableException(String message) {
        super(message);
    }

    public NodeUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Whether a direct or indirect cause has this type. */
    public boolean hasCause(Class<? extends Throwable> type) {
        return Stream.<Throwable>iterate(this, Objects::nonNull, Throwable::getCause)
                .anyMatch(type::isInstance);
    }

    @Override
    public Dependency dependency() {
        return Dependency.NODES;
    }
}
