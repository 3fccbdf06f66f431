package dev.rensa.service.tls;

import io.quarkus.tls.TlsConfiguration;
import io.vertx.core.Vertx;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.SSLOptions;
import io.vertx.core.net.TrustOptions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jboss.logging.Logger;

/** A TLS configuration whose clients follow each {@link #reload} without being built again. Thread-safe. */
final class RenewableTls implements TlsConfiguration {

    private static final Logger LOG = Logger.getLogger(RenewableTls.class);

    private final TlsConfiguration source;
    private final Vertx vertx;
    private final Optional<RenewableKeys> keys;
    private final Optional<RenewableTrust> trust;
    private volatile TlsMaterial material;
    private boolean warned;

    RenewableTls(TlsConfiguration source, Vertx vertx, InstantSource clock) throws GeneralSecurityException {
        this.source = source;
        this.vertx = vertx;
        this.material = TlsMaterial.of(source, vertx);
        this.keys = material.keys().map(RenewableKeys::new);
        this.trust = material.trust().map(first -> new RenewableTrust(first, clock));
    }

    /** What is in use. The files may hold something else. */
    TlsMaterial material() {
        return material;
    }

    /** Reads the files, and returns whether they were both new and usable. */
    @Override
    public synchronized boolean reload() {
        try {
            boolean renewed = renew();
            warned = false;
            return renewed;
        } catch (GeneralSecurityException e) {
            if (!warned) {
                LOG.warnf("The TLS configuration %s keeps its former certificates: %s", getName(), e.getMessage());
            }
            warned = true;
            return false;
        }
    }

    private boolean renew() throws GeneralSecurityException {
        if (!source.reload()) {
            throw new GeneralSecurityException("a file is missing, incomplete or invalid");
        }
        TlsMaterial next = TlsMaterial.of(source, vertx);
        if (next.hasSameContent(material)) {
            return false;
        }
        if (!next.keysMatch()) {
            throw new GeneralSecurityException("the key does not belong to the certificate");
        }
        keys.ifPresent(inUse -> inUse.replace(next.keys().orElseThrow()));
        trust.ifPresent(inUse -> inUse.replace(next.trust().orElseThrow()));
        material = next;
        LOG.infof("The TLS configuration %s uses renewed certificates", getName());
        return true;
    }

    /** A server that chooses its certificate by the requested name needs the options of Quarkus. */
    @Override
    public KeyCertOptions getKeyStoreOptions() {
        return keys.isEmpty() || usesSni() ? source.getKeyStoreOptions() : KeyCertOptions.wrap(keys.get());
    }

    @Override
    public TrustOptions getTrustStoreOptions() {
        return trust.isEmpty() ? source.getTrustStoreOptions() : TrustOptions.wrap(trust.get());
    }

    @Override
    public SSLOptions getSSLOptions() {
        return source.getSSLOptions().setKeyCertOptions(getKeyStoreOptions()).setTrustOptions(getTrustStoreOptions());
    }

    @Override
    public SSLContext createSSLContext() throws Exception {
        TrustOptions trusted = getTrustStoreOptions();
        TrustManager[] managers =
                trusted == null ? null : trusted.getTrustManagerFactory(vertx).getTrustManagers();
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.stream().toArray(KeyManager[]::new), managers, null);
        return context;
    }

    @Override
    public KeyStore getKeyStore() {
        return source.getKeyStore();
    }

    @Override
    public KeyStore getTrustStore() {
        return source.getTrustStore();
    }

    @Override
    public boolean isTrustAll() {
        return source.isTrustAll();
    }

    @Override
    public Optional<String> getHostnameVerificationAlgorithm() {
        return source.getHostnameVerificationAlgorithm();
    }

    @Override
    public boolean usesSni() {
        return source.usesSni();
    }

    @Override
    public String getName() {
        return source.getName();
    }
}
