package dev.rensa.client.http;

import dev.rensa.client.error.RefusalException;
import dev.rensa.client.error.RensaException;
import dev.rensa.client.error.UnknownOutcomeException;
import dev.rensa.client.error.WalletUnavailableException;
import dev.rensa.client.json.JsonObject;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Why one attempt of a call failed, and what follows from that. */
final class FailedAttempt extends Exception {
    private static final long serialVersionUID = 1;

    /** The answers with status 503 for which the wallet promises that it has changed nothing. */
    private static final Set<String> UNCHANGED = Set.of(
            "busy", "no-node", "held-elsewhere", "too-many-open-transfers", "too-many-approvals", "too-many-listeners");

    /** Whether the wallet may have carried out the request. */
    final boolean uncertain;

    /** Whether another attempt may succeed. */
    final boolean temporary;

    /** The pause that the wallet asked for. */
    final Duration retryAfter;

    /** Whether the wallet has also said what became of all earlier attempts. */
    final boolean coversEarlier;

    private final String code;

    private FailedAttempt(
            String message,
            @Nullable Throwable cause,
            String code,
            boolean uncertain,
            boolean temporary,
            Duration retryAfter) {
        this(
                message,
                cause,
                code,
                uncertain,
                temporary,
                retryAfter,
                cause instanceof RefusalException it && it.isCertain());
    }

    private FailedAttempt(
            String message,
            @Nullable Throwable cause,
            String code,
            boolean uncertain,
            boolean temporary,
            Duration retryAfter,
            boolean coversEarlier) {
        super(message, cause);
        this.coversEarlier = coversEarlier;
        this.code = code;
        this.uncertain = uncertain;
        this.temporary = temporary;
        this.retryAfter = retryAfter;
    }

    /** No answer arrived. */
    static FailedAttempt unanswered(URI base, Throwable cause) {
        // The JDK has no type for this failure. The request itself was not sent.
        if (String.valueOf(cause.getMessage()).startsWith("Tunnel failed")) {
            String message = "the proxy did not connect to " + base + " (" + cause.getMessage() + ")";
            return new FailedAttempt(message, cause, "", false, true, Duration.ZERO);
        }
        boolean handshake = cause instanceof SSLHandshakeException;
        boolean unsent = handshake || cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException;
        String message = unsent ? "nobody answers at " + base : "the answer of " + base + " did not arrive";
        if (handshake) {
            message = "TLS with " + base + " failed: " + cause.getMessage();
        }
        return new FailedAttempt(message, cause, "", !unsent, !handshake, Duration.ZERO);
    }

    static FailedAttempt interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new FailedAttempt("the thread was interrupted", cause, "", true, false, Duration.ZERO);
    }

    /** A success whose body is not what a wallet sends, such as the login page of a proxy. */
    static FailedAttempt unreadable(URI base, IllegalArgumentException cause) {
        return new FailedAttempt(base + " did not answer like a Rensa wallet", cause, "", true, false, Duration.ZERO);
    }

    /** The same for a stream. It is a refusal, because a reader would otherwise reconnect for ever without a word. */
    static FailedAttempt noEventStream(URI base, int status) {
        String message = "the answer of " + base + " is no event stream; a proxy may ask for a login";
        return new FailedAttempt(
                message, new RefusalException(status, "", message, -1), "", false, false, Duration.ZERO);
    }

    /** An answer with another status than 2xx. */
    static FailedAttempt answered(int status, HttpHeaders headers, byte[] body) {
        return answered(
                problem(status, body),
                retryAfter(headers.firstValue("Retry-After").orElse("")));
    }

    static FailedAttempt answered(RefusalException problem, Duration pause) {
        int status = problem.status();
        String code = problem.code();
        String message = String.valueOf(problem.getMessage());
        // A customer waits at the till, and a standstill can last for hours.
        if (code.equals("standstill")) {
            return new FailedAttempt(message, null, code, false, false, pause, problem.isCertain());
        }
        // A proxy can send 408 after it has passed the request on.
        if (status >= 500 || status == 408) {
            return new FailedAttempt(message, null, code, !UNCHANGED.contains(code), true, pause);
        }
        // An answer without a code is a proxy's, which can also refuse the wallet's response. Only 407 precedes the
        // call.
        boolean uncertain = code.isEmpty() && status != 407;
        // Other codes with 429 are quotas for an hour or a day.
        if (status == 429 && (code.isEmpty() || code.equals("too-many-requests"))) {
            return new FailedAttempt(message, null, code, uncertain, true, pause);
        }
        return new FailedAttempt(message, problem, code, uncertain, false, Duration.ZERO);
    }

    /** The exception for a call whose last attempt this is. */
    RensaException thrown(HttpCall call, boolean outcomeUnknown) {
        if (outcomeUnknown) {
            return new UnknownOutcomeException(call + " failed: " + getMessage(), call.key(), getCause());
        }
        return getCause() instanceof RefusalException refusal
                ? refusal
                : new WalletUnavailableException(
                        call + " failed: " + getMessage(), String.valueOf(getMessage()), code, getCause(), retryAfter);
    }

    private static RefusalException problem(int status, byte[] body) {
        try {
            return new RefusalException(status, JsonObject.parse(new String(body, StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException e) {
            return new RefusalException(status, "", "the answer is not from a Rensa wallet", -1);
        }
    }

    /** RFC 9110, 10.2.3: seconds or a date. */
    private static Duration retryAfter(String value) {
        try {
            if (value.matches("[0-9]{1,9}")) {
                return Duration.ofSeconds(Long.parseLong(value));
            }
            return value.isEmpty()
                    ? Duration.ZERO
                    : Duration.between(Instant.now(), ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME));
        } catch (DateTimeException e) {
            return Duration.ZERO;
        }
    }
}
