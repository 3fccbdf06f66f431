package dev.rensa.network.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The operator's certificate authority, made with OpenSSL. */
record PrivateAuthority(RehearsalFolder folder) {

    /** It protects only public certificates and the key of a test. {@code values.yaml} repeats it. */
    static final String STORE_PASSWORD = "rehearsal";

    void create() throws IOException, GeneralSecurityException {
        Files.createDirectories(folder.file("authority"));
        request("authority");
        KeyStore trust = KeyStore.getInstance("PKCS12");
        trust.load(null, null);
        try (InputStream certificate = Files.newInputStream(certificate());
                OutputStream store = Files.newOutputStream(trustStore())) {
            trust.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(certificate));
            trust.store(store, STORE_PASSWORD.toCharArray());
        }
    }

    Path trustStore() {
        return folder.file("authority/trust.p12");
    }

    /** Fills the folder {@code name} as cert-manager fills a Secret. The names are those of subjectAltName. */
    void issue(String name, String names) {
        folder.write(name + "/ca.crt", folder.read("authority/tls.crt") + "\n");
        request(
                name,
                "-CA",
                certificate().toString(),
                "-CAkey",
                folder.file("authority/tls.key").toString(),
                "-addext",
                "basicConstraints=CA:FALSE",
                "-addext",
                "subjectAltName=" + names);
    }

    /** Creates a Secret of the folder {@code name}, with a trust store for Java's own clients. */
    void createSecret(Namespace namespace, String name) {
        namespace.kubectl(
                "create", "secret", "generic", name, "--from-file=" + folder.file(name), "--from-file=" + trustStore());
    }

    SSLContext clientContext() {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(KeyStore.getInstance(trustStore().toFile(), STORE_PASSWORD.toCharArray()));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    SSLContext serverContext(String name) throws IOException, GeneralSecurityException {
        Path store = folder.file(name + "/tls.p12");
        Namespace.run(
                "openssl",
                "pkcs12",
                "-export",
                "-in",
                folder.file(name + "/tls.crt").toString(),
                "-inkey",
                folder.file(name + "/tls.key").toString(),
                "-passout",
                "pass:" + STORE_PASSWORD,
                "-out",
                store.toString());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(store.toFile(), STORE_PASSWORD.toCharArray()), STORE_PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    private Path certificate() {
        return folder.file("authority/tls.crt");
    }

    private void request(String name, String... more) {
        Namespace.run(Stream.of(
                        Stream.of("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes".split(" ")),
                        Stream.of("-subj", "/CN=" + name),
                        Stream.of("-keyout", folder.file(name + "/tls.key").toString()),
                        Stream.of("-out", folder.file(name + "/tls.crt").toString()),
                        Stream.of(more))
                .flatMap(part -> part)
                .toArray(String[]::new));
    }
}
