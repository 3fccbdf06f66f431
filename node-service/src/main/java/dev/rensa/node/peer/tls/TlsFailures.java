package dev.rensa.node.peer.tls;

import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.util.Locale;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Describes why a connection failed. */
public final class TlsFailures {

    private TlsFailures() {}

    /** The handshake is over, and there is no session: the other side ended it in an orderly way. */
    static final class EndedException extends IOException {
        private static final long serialVersionUID = 1;

        EndedException() {
            super("the peer ended the TLS handshake before it was complete");
        }
    }

    /** The peer exceeded the limit of {@link BoundedTls}. */
    static final class FloodException extends SSLException {
        private static final long serialVersionUID = 1;

        FloodException(int maxBytes) {
            super("the peer sent more than " + maxBytes + " bytes in records without data");
        }
    }

    /** Whether the peer itself caused the failure of an established session. A relay can cause all others. */
    public static boolean isFlood(Throwable failure) {
        return find(failure, FloodException.class) != null;
    }

    public static Rejection explain(Throwable failure) {
        if (find(failure, SslHandshakeTimeoutException.class) != null) {
            return tooLong("the peer did not complete the TLS handshake in time (" + messageOf(failure) + ")");
        }
        if (find(failure, EndedException.class) != null) {
            return tooLong(messageOf(failure) + ", probably because the peer timed out");
        }
        if (find(failure, ClosedChannelException.class) != null) {
            return new Rejection(RejectionReason.UNREACHABLE, "the peer closed the connection");
        }
        if (find(failure, NotSslRecordException.class) != null) {
            return tls("the peer does not use TLS, so it is probably another program");
        }
        if (find(failure, CertificateExpiredException.class) != null) {
            return tls("the peer's certificate has expired: renew it");
        }
        if (find(failure, CertPathBuilderException.class) != null
                || find(failure, CertificateException.class) != null) {
            return tls("the peer's certificate was not issued by an authority in the trust store "
                    + "(rensa.peer.tls.trust): " + messageOf(failure));
        }
        SSLException refused = find(failure, SSLException.class);
        if (refused == null) {
            return new Rejection(RejectionReason.UNREACHABLE, "the connection failed: " + messageOf(failure));
        }
        String message = messageOf(refused);
        return message.toLowerCase(Locale.ROOT).contains("received fatal alert")
                ? tls("the peer refuses this node's certificate (rensa.peer.tls.certificate) or its TLS settings: "
                        + message)
                : tls("TLS with the peer failed: " + message);
    }

    /**
     * A starting machine is slow. Unlike a wrong certificate, a timeout is temporary, so the address is dialled again
     * soon.
     */
    private static Rejection tooLong(String detail) {
        return new Rejection(RejectionReason.TIMED_OUT, detail);
    }

    private static Rejection tls(String detail) {
        return new Rejection(RejectionReason.TLS_FAILED, detail);
    }

    private static <T extends Throwable> @Nullable T find(Throwable failure, Class<T> type) {
        for (Throwable at = failure; at != null; at = at.getCause()) {
            if (type.isInstance(at)) {
                return type.cast(at);
            }
        }
        return null;
    }

    private static String messageOf(Throwable failure) {
        return Objects.requireNonNullElse(
                failure.getMessage(), failure.getClass().getSimpleName());
    }
}
