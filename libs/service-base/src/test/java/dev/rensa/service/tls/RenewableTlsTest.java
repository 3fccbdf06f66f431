package dev.rensa.service.tls;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rensa.fixture.TestCertificate;
import io.quarkus.tls.BaseTlsConfiguration;
import io.quarkus.tls.CertificateUpdatedEvent;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.quarkus.tls.runtime.config.TlsConfig;
import io.vertx.core.Vertx;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import jakarta.enterprise.event.Event;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenewableTlsTest {

    private static final String ACCEPTED = "accepted";
    private static final String UNKNOWN = "its TLS certificate cannot be verified with the trusted authorities";

    private static Vertx vertx;
    private static TestCertificate first;
    private static TestCertificate second;

    private Instant now = Instant.EPOCH;
    private TestCertificate files;
    private RenewableTls tls;
    private SSLContext context;

    /** A renewed authority keeps its name. */
    @BeforeAll
    static void makeCertificates(@TempDir Path one, @TempDir Path other) throws Exception {
        vertx = Vertx.vertx();
        first = TestCertificate.make(one, "authority");
        second = TestCertificate.make(other, "authority");
    }

    @AfterAll
    static void close() {
        var _ = vertx.close();
    }

    @BeforeEach
    void readTheFirst(@TempDir Path directory) throws Exception {
        files = new TestCertificate(directory.resolve("tls.crt"), directory.resolve("tls.key"));
        files.replaceWith(first);
        tls = new RenewableTls(new PemFiles(), vertx, () -> now);
        context = tls.createSSLContext();
    }

    @Test
    void shouldTrustBothAuthoritiesUntilTheOverlapEnds() throws Exception {
        assertThat(handshake(context, second.presented(), "localhost")).isEqualTo(UNKNOWN);

        files.replaceWith(second);
        assertThat(tls.reload()).isTrue();
        assertThat(handshake(context, second.presented(), "localhost")).isEqualTo(ACCEPTED);
        assertThat(handshake(context, first.presented(), "localhost")).isEqualTo(ACCEPTED);

        now = now.plus(RenewableTrust.OVERLAP);
        assertThat(handshake(context, first.presented(), "localhost")).isEqualTo(UNKNOWN);
    }

    @Test
    void shouldPresentTheFormerCertificateUntilBothFilesAreComplete() throws Exception {
        String renewed = Files.readString(second.certificate());
        for (String written : new String[] {"", renewed.substring(0, renewed.length() / 2), renewed}) {
            Files.writeString(files.certificate(), written);
            assertThat(tls.reload()).isFalse();
            assertThat(handshake(first.trusted(), context, "localhost")).isEqualTo(ACCEPTED);
        }

        files.replaceWith(second);
        assertThat(tls.reload()).isTrue();
        assertThat(handshake(second.trusted(), context, "localhost")).isEqualTo(ACCEPTED);
    }

    @Test
    void shouldGiveServersTheCheckedCertificateBackAfterAReloadByQuarkus() throws Exception {
        PemFiles source = new PemFiles();
        List<CertificateUpdatedEvent> fired = new ArrayList<>();
        @SuppressWarnings("unchecked")
        Event<CertificateUpdatedEvent> servers =
                standIn(Event.class, (_, _, given) -> fired.add((CertificateUpdatedEvent) given[0]));
        TlsRenewals renewals = new TlsRenewals(
                standIn(TlsConfig.class, (_, _, _) -> Map.of()),
                standIn(TlsConfigurationRegistry.class, (_, _, _) -> Optional.of(source)),
                servers,
                vertx);
        Files.writeString(files.certificate(), Files.readString(second.certificate()));

        renewals.restoreChecked(new CertificateUpdatedEvent(TlsConfig.DEFAULT_NAME, source));
        renewals.restoreChecked(fired.getFirst());

        assertThat(fired).as("its own event causes no further one").hasSize(1);
        SSLContext served = fired.getFirst().tlsConfiguration().createSSLContext();
        assertThat(handshake(first.trusted(), served, "localhost")).isEqualTo(ACCEPTED);
    }

    @Test
    void shouldIgnoreUnchangedFiles() {
        assertThat(tls.reload()).isFalse();
    }

    @Test
    void shouldRefuseTheCertificateOfAnotherHost() throws Exception {
        assertThat(handshake(context, first.presented(), "other.example")).contains("not valid for this host name");
    }

    @Test
    void shouldNameTheInnermostReason() {
        var expired = new CertPathValidatorException(new CertificateExpiredException());

        assertThat(TlsFailure.reason(new SSLHandshakeException("", expired)))
                .contains("its TLS certificate has expired");
        assertThat(TlsFailure.reason(new IOException("TLS certificate"))).isEmpty();
    }

    private static <T> T standIn(Class<T> type, InvocationHandler answer) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, answer));
    }

    /** Connects on loopback. The name is only compared with the certificate. */
    private static String handshake(SSLContext client, SSLContext serving, String name) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(serving));
        server.start();
        int port = server.getAddress().getPort();
        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), port);
                SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket(plain, name, port, true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return ACCEPTED;
        } catch (SSLHandshakeException e) {
            return TlsFailure.reason(e).orElseThrow();
        } finally {
            server.stop(0);
        }
    }

    /** Stands for a configuration of Quarkus. It reads the files at each call. */
    private final class PemFiles extends BaseTlsConfiguration {

        @Override
        public PemKeyCertOptions getKeyStoreOptions() {
            return new PemKeyCertOptions()
                    .addCertPath(files.certificate().toString())
                    .addKeyPath(files.key().toString());
        }

        @Override
        public PemTrustOptions getTrustStoreOptions() {
            return new PemTrustOptions().addCertPath(files.certificate().toString());
        }

        @Override
        public KeyStore getKeyStore() {
            return load(() -> getKeyStoreOptions().loadKeyStore(vertx));
        }

        @Override
        public KeyStore getTrustStore() {
            return load(() -> getTrustStoreOptions().loadKeyStore(vertx));
        }

        @Override
        public boolean reload() {
            return true;
        }

        private static KeyStore load(Callable<KeyStore> store) {
            try {
                return store.call();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
