package dev.rensa.service.tls;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Publishes when the certificates in use expire. */
public final class ExpiryGauges {

    private static final Logger LOG = Logger.getLogger(ExpiryGauges.class);

    private ExpiryGauges() {}

    /** For PEM files that a service reads only at its start. A later renewal does not change the gauges either. */
    public static void registerFiles(
            MeterRegistry meters, String configuration, Optional<Path> chain, Optional<Path> authorities, Vertx vertx) {
        Set<Certificate> own = chain.map(file -> read(file, vertx)).orElse(Set.of());
        Set<Certificate> trusted = authorities.map(file -> read(file, vertx)).orElse(Set.of());
        register(meters, configuration, () -> own, () -> trusted);
    }

    /** Registers one gauge for a service's own chain, and one for its authorities. Without any, a gauge is infinite. */
    static void register(
            MeterRegistry meters,
            String configuration,
            Supplier<Collection<Certificate>> chain,
            Supplier<Collection<Certificate>> authorities) {
        Map.of("certificate", chain, "authority", authorities)
                .forEach(
                        (kind, certificates) -> Gauge.builder("rensa.tls.expiry", () -> firstExpiry(certificates.get()))
                                .description("When the first of the certificates in use expires, since 1970")
                                .baseUnit("seconds")
                                .tags("configuration", configuration, "kind", kind)
                                .register(meters));
    }

    /** When the certificates of a PEM file expire, the earliest first. */
    public static List<Instant> expiries(Path file, Vertx vertx) {
        return read(file, vertx).stream()
                .map(each -> ((X509Certificate) each).getNotAfter().toInstant())
                .sorted()
                .toList();
    }

    private static Set<Certificate> read(Path file, Vertx vertx) {
        try {
            // The JDK's reader refuses a file that also holds the key.
            return TlsMaterial.content(new PemTrustOptions()
                    .addCertValue(Buffer.buffer(Files.readAllBytes(file)))
                    .loadKeyStore(vertx));
        } catch (Exception e) {
            LOG.warnf("The expiry of %s cannot be read, so no alert will announce it: %s", file, e.getMessage());
            return Set.of();
        }
    }

    private static double firstExpiry(Collection<Certificate> certificates) {
        return certificates.stream()
                .map(each -> ((X509Certificate) each).getNotAfter().toInstant())
                .mapToDouble(expiry -> (double) expiry.getEpochSecond())
                .min()
                .orElse(Double.POSITIVE_INFINITY);
    }
}
