package dev.rensa.service.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.fixture.TestCertificate;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExpiryGaugesTest {

    @Test
    void shouldFollowTheFilesInUse(@TempDir Path folder) throws Exception {
        AtomicReference<Optional<PemFiles>> inUse = new AtomicReference<>(Optional.empty());
        MeterRegistry meters = new SimpleMeterRegistry();
        ExpiryGauges.registerFiles(meters, "peer", inUse::get);
        assertThat(meters.get("rensa.tls.expiry").gauge().value()).isInfinite();
        TestCertificate made = TestCertificate.make(folder, "peer");
        PemFiles files = new PemFiles(made.certificate(), made.key(), made.certificate());

        inUse.set(Optional.of(files));

        X509Certificate certificate =
                (X509Certificate) files.certificates().iterator().next();
        long end = certificate.getNotAfter().toInstant().getEpochSecond();
        long start = certificate.getNotBefore().toInstant().getEpochSecond();
        assertThat(meters.get("rensa.tls.expiry").gauge().value()).isEqualTo((double) end);
        assertThat(meters.get("rensa.tls.lifetime").gauge().value()).isEqualTo((double) (end - start));
    }
}
