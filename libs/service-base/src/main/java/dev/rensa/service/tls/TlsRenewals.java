package dev.rensa.service.tls;

import dev.rensa.service.loop.WorkLoop;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.tls.CertificateUpdatedEvent;
import io.quarkus.tls.TlsConfiguration;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.quarkus.tls.runtime.config.TlsConfig;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads the files of every TLS configuration at intervals, and hands renewed ones to servers and clients. */
@Singleton
public final class TlsRenewals {

    /** Short, because a client refuses a server with a new authority until it has read that authority itself. */
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private final TlsConfigurationRegistry registry;
    private final Event<CertificateUpdatedEvent> servers;

    /** Only the constructor changes it. */
    private final Map<String, RenewableTls> renewable = new HashMap<>();

    private final WorkLoop loop = new WorkLoop("tls-renewals", PERIOD, PERIOD, this::renew);

    TlsRenewals(
            TlsConfig settings,
            TlsConfigurationRegistry registry,
            Event<CertificateUpdatedEvent> servers,
            Vertx vertx) {
        this.registry = registry;
        this.servers = servers;
        registry.getDefault().ifPresent(source -> watch(TlsConfig.DEFAULT_NAME, source, vertx));
        for (String name : settings.namedCertificateConfig().keySet()) {
            registry.get(name).ifPresent(source -> watch(name, source, vertx));
        }
    }

    /** The settings {@code quarkus.tls.NAME.*}, for a client that is to follow renewals. */
    public Optional<TlsConfiguration> configuration(String name) {
        return Optional.<TlsConfiguration>ofNullable(renewable.get(name)).or(() -> registry.get(name));
    }

    /** A builder of the JDK's client with that configuration. Without one, the client trusts Java's authorities. */
    public HttpClient.Builder httpClient(String name) {
        HttpClient.Builder http = HttpClient.newBuilder();
        Optional<TlsConfiguration> tls = configuration(name);
        try {
            return tls.isEmpty() ? http : http.sslContext(tls.get().createSSLContext());
        } catch (Exception e) {
            throw unusable(name, e);
        }
    }

    void start(@Observes StartupEvent event, MeterRegistry meters) {
        renewable.forEach((name, tls) -> ExpiryGauges.register(
                meters,
                name,
                () -> tls.material().certificates(),
                () -> tls.material().authorities()));
        if (!renewable.isEmpty()) {
            loop.start();
        }
    }

    void stop(@Observes ShutdownEvent event) {
        loop.close();
    }

    /** The {@code reload-period} of Quarkus hands unchecked files to the servers. They get the checked ones back. */
    void restoreChecked(@Observes @Priority(Integer.MAX_VALUE) CertificateUpdatedEvent event) {
        RenewableTls checked = renewable.get(event.name());
        if (checked != null && !(event.tlsConfiguration() instanceof RenewableTls)) {
            servers.fire(new CertificateUpdatedEvent(event.name(), checked));
        }
    }

    private void watch(String name, TlsConfiguration source, Vertx vertx) {
        if (source.getKeyStore() != null || source.getTrustStore() != null) {
            try {
                renewable.put(name, new RenewableTls(source, vertx, InstantSource.system()));
            } catch (GeneralSecurityException e) {
                throw unusable(name, e);
            }
        }
    }

    private void renew() throws InterruptedException {
        Thread.sleep(PERIOD);
        renewable.forEach((name, tls) -> {
            if (tls.reload()) {
                servers.fire(new CertificateUpdatedEvent(name, tls));
            }
        });
    }

    private static IllegalStateException unusable(String name, Exception cause) {
        return new IllegalStateException("The settings quarkus.tls." + name + " cannot be used", cause);
    }
}
