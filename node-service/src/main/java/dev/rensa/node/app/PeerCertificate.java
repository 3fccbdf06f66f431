package dev.rensa.node.app;

import dev.rensa.node.peer.tls.PeerTls;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.service.tls.PemFiles;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file whose expiry ends this node's links first.
 *
 * @param setting the name of the setting that names the file
 */
record PeerCertificate(String setting, Path file, Instant expiry) {

    /** A chain ends with its first certificate, and a list of authorities with its last. */
    static Optional<PeerCertificate> of(PeerTls tls, PemFiles inUse) {
        Optional<PeerCertificate> own = expiries(inUse.certificates())
                .min(Comparator.naturalOrder())
                .map(end -> new PeerCertificate("rensa.peer.tls.certificate", tls.certificate(), end));
        Optional<PeerCertificate> trusted = expiries(inUse.authorities())
                .max(Comparator.naturalOrder())
                .map(end -> new PeerCertificate("rensa.peer.tls.trust", tls.trust(), end));
        return Stream.concat(own.stream(), trusted.stream()).min(Comparator.comparing(PeerCertificate::expiry));
    }

    private static Stream<Instant> expiries(Set<Certificate> certificates) {
        return certificates.stream()
                .map(each -> ((X509Certificate) each).getNotAfter().toInstant());
    }

    /** Names the expiry as the cause of missing links. Links that were made before it keep working. */
    StandstillView explain(StandstillView standstill, Instant now) {
        return standstill.hasCode(StandstillCode.VALIDATORS_MISSING) && now.isAfter(expiry)
                ? StandstillView.of(
                        StandstillCode.CERTIFICATE_EXPIRED,
                        "This node reaches too few validators, and the certificate in " + file + " (" + setting
                                + ") expired at " + expiry + ". Replace the file with a renewed one.")
                : standstill;
    }
}
