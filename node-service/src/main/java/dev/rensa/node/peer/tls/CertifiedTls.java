package dev.rensa.node.peer.tls;

import dev.rensa.service.tls.PemFiles;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jboss.logging.Logger;

/** TLS with a certificate authority. New connections use the files as they were last read and found usable. Thread-safe. */
final class CertifiedTls {

    private static final Logger LOG = Logger.getLogger(CertifiedTls.class);

    private record Contexts(PemFiles files, SslContext serving, SslContext dialing) {}

    private final PeerTls tls;
    private volatile Contexts current;
    private boolean warned;

    CertifiedTls(PeerTls tls) {
        this.tls = tls;
        Map.of("certificate", tls.certificate(), "key", tls.key(), "trust store", tls.trust())
                .forEach(CertifiedTls::requireReadable);
        try {
            this.current = contexts(read());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalArgumentException(unusable(e), e);
        }
    }

    SSLEngine engine(boolean dialed) {
        return (dialed ? current.dialing() : current.serving()).newEngine(ByteBufAllocator.DEFAULT);
    }

    PemFiles files() {
        return current.files();
    }

    synchronized void renew() {
        try {
            PemFiles files = read();
            if (!files.hasSameContent(current.files())) {
                files.requireMatchingKey();
                current = contexts(files);
                LOG.info("New links to peers use renewed certificates");
            }
            warned = false;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            if (!warned) {
                LOG.warn("This node keeps its former certificates, because " + unusable(e));
            }
            warned = true;
        }
    }

    private PemFiles read() throws IOException, GeneralSecurityException {
        return new PemFiles(tls.certificate(), tls.key(), tls.trust());
    }

    private Contexts contexts(PemFiles files) throws SSLException {
        SslContextBuilder serving = SslContextBuilder.forServer(files.chain(), files.key())
                .clientAuth(tls.mutual() ? ClientAuth.REQUIRE : ClientAuth.NONE);
        SslContextBuilder dialing = SslContextBuilder.forClient().keyManager(files.chain(), files.key());
        return new Contexts(files, build(serving, files), build(dialing, files));
    }

    private static SslContext build(SslContextBuilder builder, PemFiles files) throws SSLException {
        return builder.trustManager(files.trust())
                .sslProvider(SslProvider.JDK)
                .protocols(TlsSessions.VERSION)
                .build();
    }

    private String unusable(Exception failure) {
        return "the TLS certificate " + tls.certificate() + ", its key " + tls.key() + " or the trust store "
                + tls.trust() + " cannot be used: "
                + Objects.requireNonNullElse(failure.getCause(), failure).getMessage();
    }

    private static void requireReadable(String name, Path file) {
        if (!Files.isReadable(file)) {
            throw new IllegalArgumentException("the TLS " + name + " " + file + " cannot be read");
        }
    }
}
