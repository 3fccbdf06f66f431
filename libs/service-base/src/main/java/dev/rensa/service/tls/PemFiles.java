package dev.rensa.service.tls;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.X509ExtendedKeyManager;

/** What a certificate chain, its key and a list of authorities held at one moment. */
public final class PemFiles {

    private static final Pattern CERTIFICATE = Pattern.compile("-BEGIN CERTIFICATE-+([^-]+)-+END");

    private final byte[] chain;
    private final byte[] key;
    private final byte[] trust;
    private final Set<Certificate> certificates;
    private final Set<Certificate> authorities;

    public PemFiles(Path chain, Path key, Path trust) throws IOException, CertificateException {
        this.chain = Files.readAllBytes(chain);
        this.key = Files.readAllBytes(key);
        this.trust = Files.readAllBytes(trust);
        this.certificates = parse(this.chain);
        this.authorities = parse(this.trust);
    }

    public InputStream chain() {
        return new ByteArrayInputStream(chain);
    }

    public InputStream key() {
        return new ByteArrayInputStream(key);
    }

    public InputStream trust() {
        return new ByteArrayInputStream(trust);
    }

    public Set<Certificate> certificates() {
        return certificates;
    }

    public Set<Certificate> authorities() {
        return authorities;
    }

    public boolean hasSameContent(PemFiles other) {
        return Arrays.equals(chain, other.chain) && Arrays.equals(key, other.key) && Arrays.equals(trust, other.trust);
    }

    /** Fails while only one of the files of a certificate and its key has been replaced. */
    public void requireMatchingKey() throws GeneralSecurityException {
        if (!new TlsMaterial(certificates, authorities, Optional.of(keyManager()), Optional.empty()).keysMatch()) {
            throw new GeneralSecurityException("the key does not belong to the certificate");
        }
    }

    /** Vert.x needs its instance only to read files. */
    private X509ExtendedKeyManager keyManager() throws GeneralSecurityException {
        try {
            return (X509ExtendedKeyManager) new PemKeyCertOptions()
                    .addCertValue(Buffer.buffer(chain))
                    .addKeyValue(Buffer.buffer(key))
                    .getKeyManagerFactory(null)
                    .getKeyManagers()[0];
        } catch (Exception e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    /** The JDK's reader refuses a file that also holds the key, so it gets one certificate at a time. */
    private static Set<Certificate> parse(byte[] content) throws CertificateException {
        Set<Certificate> all = new HashSet<>();
        Matcher found = CERTIFICATE.matcher(new String(content, StandardCharsets.US_ASCII));
        while (found.find()) {
            all.add(CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(Base64.getMimeDecoder().decode(found.group(1)))));
        }
        return Set.copyOf(all);
    }
}
