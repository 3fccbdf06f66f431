package dev.rensa.service.tls;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;

/** Says why a client's TLS handshake failed. */
public final class TlsFailure {

    private TlsFailure() {}

    /** A clause about the server, from the innermost cause that has a known type. Empty for other failures. */
    public static Optional<String> reason(Throwable failure) {
        return Optional.ofNullable(failure.getCause())
                .flatMap(TlsFailure::reason)
                .or(() -> ofType(failure));
    }

    private static Optional<String> ofType(Throwable failure) {
        return switch (failure) {
            case CertificateExpiredException _ -> Optional.of("its TLS certificate has expired");
            case CertificateNotYetValidException _ -> Optional.of("its TLS certificate is not valid yet");
            case CertPathBuilderException _, CertPathValidatorException _ ->
                Optional.of("its TLS certificate cannot be verified with the trusted authorities");
            case CertificateException _ ->
                Optional.of("its TLS certificate is not valid for this host name or purpose");
            case NotSslRecordException _ -> Optional.of("it does not offer TLS on this port");
            case SSLHandshakeException _ -> Optional.of("the TLS handshake failed");
            default -> Optional.empty();
        };
    }
}
