package dev.rensa.service.node;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** The client of commands that read another node. It also trusts the authorities in {@code SSL_CERT_FILE}. */
public final class CommandHttp {

    private CommandHttp() {}

    /** Takes the command's way to refuse, for a variable that names no certificates. */
    public static HttpClient to(String url, Duration connectTimeout, Function<String, RuntimeException> refusal) {
        HttpClient.Builder http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(connectTimeout);
        String file = System.getenv().getOrDefault("SSL_CERT_FILE", "");
        // Only Java's default context presents a client certificate.
        if (url.startsWith("https:") && !file.isEmpty() && System.getProperty("javax.net.ssl.keyStore") == null) {
            try {
                http.sslContext(trusting(Path.of(file)));
            } catch (IOException | GeneralSecurityException e) {
                throw refusal.apply("SSL_CERT_FILE names " + file + ", which is no readable file of PEM certificates.");
            }
        }
        return http.build();
    }

    private static SSLContext trusting(Path file) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(file)) {
            List<Certificate> authorities =
                    new ArrayList<>(CertificateFactory.getInstance("X.509").generateCertificates(in));
            authorities.addAll(List.of(((X509TrustManager) trust(null).getTrustManagers()[0]).getAcceptedIssuers()));
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate authority : authorities) {
                store.setCertificateEntry(Integer.toString(store.size()), authority);
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust(store).getTrustManagers(), null);
            return context;
        }
    }

    /** Null stands for Java's own authorities. */
    private static TrustManagerFactory trust(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory;
    }
}
