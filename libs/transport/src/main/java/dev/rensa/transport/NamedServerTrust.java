package dev.rensa.transport;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Accepts only a trusted certificate for one name. The JDK would compare it with the address of the connection, and
 * refuses every name with an underscore.
 */
final class NamedServerTrust extends X509ExtendedTrustManager {

    /** RFC 5280, 4.2.1.6. */
    private static final int DNS_NAME = 2;

    private final X509TrustManager chains;
    private final String name;

    NamedServerTrust(X509TrustManager chains, String name) {
        this.chains = chains;
        this.name = name;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        chains.checkServerTrusted(chain, authType);
        Collection<List<?>> names = Objects.requireNonNullElse(chain[0].getSubjectAlternativeNames(), List.of());
        if (names.stream()
                .noneMatch(entry -> entry.getFirst().equals(DNS_NAME) && fits(String.valueOf(entry.get(1))))) {
            throw new CertificateException("the certificate is not for " + name);
        }
    }

    /** RFC 9525, 6.3: a star stands for the whole first label. Like curl, it needs two more labels. */
    private boolean fits(String pattern) {
        return pattern.equalsIgnoreCase(name)
                || pattern.equalsIgnoreCase(name.replaceFirst("^[^.]+(?=\\.[^.]+\\.)", "*"));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("the command line has no clients");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, authType);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return chains.getAcceptedIssuers();
    }
}
