package dev.rensa.transport;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Trusts the authorities that curl trusts, besides those of Java. A downloaded JDK knows none that was added to the system. */
final class TlsTrust {

    /** Where Debian and Alpine, Red Hat, SUSE and macOS keep their authorities. */
    private static final List<String> SYSTEM_BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private TlsTrust() {}

    /** Takes the name that the certificate must have, if the connection is made to an address instead. */
    static SSLContext context(RouteVariables variables, Optional<String> name) {
        try {
            Set<Certificate> authorities = new HashSet<>(List.of(manager(null).getAcceptedIssuers()));
            authorities.addAll(ofBundle(variables));
            authorities.addAll(ofFolders(variables.get("SSL_CERT_DIR").orElse("")));
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate authority : authorities) {
                store.setCertificateEntry(Integer.toString(store.size()), authority);
            }
            X509TrustManager chains = manager(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    clientKeys(),
                    new TrustManager[] {name.isPresent() ? new NamedServerTrust(chains, name.get()) : chains},
                    null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw RouteException.misconfigured("Java's trust store or key store cannot be used: " + e.getMessage()
                    + ". Check the properties javax.net.ssl in JAVA_TOOL_OPTIONS.");
        }
    }

    /** Both variables count, so that an inherited one cannot hide the authority that the chart gives to a backup. */
    private static List<Certificate> ofBundle(RouteVariables variables) {
        List<Certificate> named = new ArrayList<>();
        List<String> given = new ArrayList<>();
        for (String variable : List.of("CURL_CA_BUNDLE", "SSL_CERT_FILE")) {
            variables.get(variable).ifPresent(file -> {
                named.addAll(read(Path.of(file)));
                given.add(variable + " names " + file);
            });
        }
        if (!named.isEmpty()) {
            return named;
        }
        if (!given.isEmpty()) {
            throw RouteException.misconfigured(given.getFirst() + ", which is no readable file of PEM certificates.");
        }
        if (System.getProperty("javax.net.ssl.trustStore") != null) {
            // The user has chosen the authorities.
            return List.of();
        }
        return SYSTEM_BUNDLES.stream()
                .map(Path::of)
                .filter(Files::isReadable)
                .findFirst()
                .map(TlsTrust::read)
                .orElse(List.of());
    }

    /** Like OpenSSL, it reads only the files that {@code openssl rehash} has named. */
    private static List<Certificate> ofFolders(String folders) throws IOException {
        List<Certificate> found = new ArrayList<>();
        for (String folder : folders.split(File.pathSeparator, -1)) {
            if (!folder.isEmpty() && Files.isDirectory(Path.of(folder))) {
                try (Stream<Path> files = Files.list(Path.of(folder))) {
                    files.filter(file -> file.getFileName().toString().matches("[0-9a-f]{8}\\.[0-9]+"))
                            .forEach(file -> found.addAll(read(file)));
                }
            }
        }
        return found;
    }

    /** Empty if the file cannot be read, or is of another kind. */
    private static List<Certificate> read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            Collection<? extends Certificate> all =
                    CertificateFactory.getInstance("X.509").generateCertificates(in);
            return List.copyOf(all);
        } catch (IOException | CertificateException e) {
            return List.of();
        }
    }

    /** Null stands for Java's own store. */
    private static X509TrustManager manager(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    /** The client certificate of Java's standard properties, which only its default context reads by itself. */
    private static KeyManager[] clientKeys() throws GeneralSecurityException, IOException {
        File file = new File(System.getProperty("javax.net.ssl.keyStore", ""));
        if (!file.isFile()) {
            return new KeyManager[0];
        }
        char[] password =
                System.getProperty("javax.net.ssl.keyStorePassword", "").toCharArray();
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(KeyStore.getInstance(file, password), password);
        return factory.getKeyManagers();
    }
}
