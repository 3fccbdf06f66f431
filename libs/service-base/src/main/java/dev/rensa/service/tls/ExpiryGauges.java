package dev.rensa.service.tls;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Publishes when the certificates in use expire. */
public final class ExpiryGauges {

    private ExpiryGauges() {}

    /** For the PEM files that a service uses at the moment, if it has any. */
    public static void registerFiles(MeterRegistry meters, String configuration, Supplier<Optional<PemFiles>> files) {
        register(
                meters,
                configuration,
                () -> files.get().map(PemFiles::certificates).orElse(Set.of()),
                () -> files.get().map(PemFiles::authorities).orElse(Set.of()));
    }

    /** Registers gauges for a service's own chain, and for its authorities. Without any, a gauge is infinite. */
    static void register(
            MeterRegistry meters,
            String configuration,
            Supplier<Collection<Certificate>> chain,
            Supplier<Collection<Certificate>> authorities) {
        Map.of("certificate", chain, "authority", authorities).forEach((kind, certificates) -> {
            Tags tags = Tags.of("configuration", configuration, "kind", kind);
            Gauge.builder("rensa.tls.expiry", () -> secondsToFirstExpiry(certificates.get(), _ -> Instant.EPOCH))
                    .description("When the first of the certificates in use expires, since 1970")
                    .baseUnit("seconds")
                    .tags(tags)
                    .register(meters);
            Gauge.builder(
                            "rensa.tls.lifetime",
                            () -> secondsToFirstExpiry(
                                    certificates.get(),
                                    first -> first.getNotBefore().toInstant()))
                    .description("The whole period of validity of the certificate that expires first")
                    .baseUnit("seconds")
                    .tags(tags)
                    .register(meters);
        });
    }

    private static double secondsToFirstExpiry(
            Collection<Certificate> certificates, Function<X509Certificate, Instant> since) {
        return certificates.stream()
                .map(X509Certificate.class::cast)
                .min(Comparator.comparing(each -> each.getNotAfter().toInstant()))
                .map(first -> (double)
                        Duration.between(since.apply(first), first.getNotAfter().toInstant())
                                .toSeconds())
                .orElse(Double.POSITIVE_INFINITY);
    }
}
