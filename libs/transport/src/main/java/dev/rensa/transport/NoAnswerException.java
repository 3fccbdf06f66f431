package dev.rensa.transport;

import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** No answer of a node has arrived. The request may still have been carried out. */
public final class NoAnswerException extends IOException {
    private static final long serialVersionUID = 1;

    private final @Nullable String advice;

    NoAnswerException(URI node, Throwable cause, Optional<String> advice) {
        super(
                node + " does not answer: " + cause + "."
                        + advice.map(" "::concat).orElse(""),
                cause);
        this.advice = advice.orElse(null);
    }

    /** What to do if a proxy, a certificate or the host's name may be the cause. The message ends with it. */
    public Optional<String> advice() {
        return Optional.ofNullable(advice);
    }
}
