package dev.rensa.service.tls;

import io.quarkus.tls.TlsConfiguration;
import io.vertx.core.Vertx;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** A snapshot of the key store and trust store of one TLS configuration, to detect and check a certificate reload. */
record TlsMaterial(
        Set<Certificate> certificates,
        Set<Certificate> authorities,
        Optional<X509ExtendedKeyManager> keys,
        Optional<X509TrustManager> trust) {

    /**
     * The signature algorithm per key type for {@link #keysMatch}. Only the key types of PEM files need the check,
     * because other stores keep key and certificate in one file.
     */
    private static final Map<String, String> SIGNATURES = Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA");

    static TlsMaterial of(TlsConfiguration source, Vertx vertx) throws GeneralSecurityException {
        try {
            return new TlsMaterial(
                    content(source.getKeyStore()),
                    content(source.getTrustStore()),
                    source.getKeyStore() == null
                            ? Optional.empty()
                            : Optional.of((X509ExtendedKeyManager) source.getKeyStoreOptions()
                                    .getKeyManagerFactory(vertx)
                                    .getKeyManagers()[0]),
                    source.getTrustStore() == null
                            ? Optional.empty()
                            : Optional.of((X509TrustManager) source.getTrustStoreOptions()
                                    .getTrustManagerFactory(vertx)
                                    .getTrustManagers()[0]));
        } catch (Exception e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }

    boolean hasSameContent(TlsMaterial other) {
        return certificates.equals(other.certificates) && authorities.equals(other.authorities);
    }

    /** Whether each private key matches its certificate. False while a rotation has replaced only one of the files. */
    boolean keysMatch() throws GeneralSecurityException {
        if (keys.isEmpty()) {
            return true;
        }
        X509ExtendedKeyManager manager = keys.get();
        for (var type : SIGNATURES.entrySet()) {
            String[] aliases = manager.getServerAliases(type.getKey(), null);
            for (String alias : aliases == null ? new String[0] : aliases) {
                if (!matches(manager.getPrivateKey(alias), manager.getCertificateChain(alias)[0], type.getValue())) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean matches(PrivateKey key, Certificate certificate, String algorithm)
            throws GeneralSecurityException {
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        return signature.verify(signed);
    }

    static Set<Certificate> content(@Nullable KeyStore store) throws KeyStoreException {
        Set<Certificate> all = new HashSet<>();
        if (store != null) {
            for (String alias : Collections.list(store.aliases())) {
                Certificate[] chain = store.getCertificateChain(alias);
                if (chain != null) {
                    all.addAll(List.of(chain));
                } else if (store.isCertificateEntry(alias)) {
                    all.add(store.getCertificate(alias));
                }
            }
        }
        return Set.copyOf(all);
    }
}
