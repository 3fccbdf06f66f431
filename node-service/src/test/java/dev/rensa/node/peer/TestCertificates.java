package dev.rensa.node.peer;

import dev.rensa.fixture.TestCertificate;
import dev.rensa.node.peer.tls.PeerTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/** Certificates for the links between nodes. */
public final class TestCertificates {

    /** PEM files of one certificate and its key. */
    public record Pair(Path certificate, Path key) {

        /** TLS that trusts the given certificates. */
        public PeerTls trusting(boolean mutual, Pair... trusted) throws IOException {
            StringBuilder authorities = new StringBuilder();
            for (Pair pair : trusted) {
                authorities.append(Files.readString(pair.certificate()));
            }
            Path file = Files.createTempFile(certificate.getParent(), "trust", ".pem");
            Files.writeString(file, authorities);
            return new PeerTls(certificate, key, file, mutual);
        }
    }

    private TestCertificates() {}

    public static Pair make(Path directory, String name)
            throws IOException, GeneralSecurityException, InterruptedException {
        TestCertificate made = TestCertificate.make(directory, name);
        return new Pair(made.certificate(), made.key());
    }
}
