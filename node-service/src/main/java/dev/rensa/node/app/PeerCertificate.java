package dev.rensa.node.app;

import dev.rensa.node.app.settings.NodeConfig;
import dev.rensa.protocol.api.standstill.StandstillCode;
import dev.rensa.protocol.api.standstill.StandstillView;
import dev.rensa.service.tls.ExpiryGauges;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file whose expiry ends this node's links first, as it was read at the start.
 *
 * @param setting the name of the setting that names the file
 */
record PeerCertificate(String setting, Path file, Instant expiry) {

    /** A chain ends with its first certificate, and a list of authorities with its last. */
    static Optional<PeerCertificate> of(NodeConfig.Tls tls, Vertx vertx) {
        Optional<PeerCertificate> own = tls.certificate()
                .flatMap(file -> ExpiryGauges.expiries(file, vertx).stream()
                        .findFirst()
                        .map(end -> new PeerCertificate("rensa.peer.tls.certificate", file, end)));
        Optional<PeerCertificate> trusted = tls.trust()
                .flatMap(file -> ExpiryGauges.expiries(file, vertx).reversed().stream()
                        .findFirst()
                        .map(end -> new PeerCertificate("rensa.peer.tls.trust", file, end)));
        return Stream.concat(own.stream(), trusted.stream()).min(Comparator.comparing(PeerCertificate::expiry));
    }

    /** Names the expiry as the cause of missing links. Links that were made before it keep working. */
    StandstillView explain(StandstillView standstill, Instant now) {
        return standstill.hasCode(StandstillCode.VALIDATORS_MISSING) && now.isAfter(expiry)
                ? StandstillView.of(
                        StandstillCode.CERTIFICATE_EXPIRED,
                        "This node reaches too few validators, and the certificate in " + file + " (" + setting
                                + ") expired at " + expiry + ". Replace the file with a renewed one, and restart this"
                                + " node.")
                : standstill;
    }
}
