package dev.rensa.service.nativeimage;

import com.oracle.svm.core.annotate.Alias;
import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.CipherSuiteFilter;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextOption;
import io.netty.handler.ssl.SslProvider;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Keeps OpenSSL out of native programs, which use the JDK's TLS.
 *
 * <p>Quarkus replaces this method of Netty for the same reason. Our patched Netty has one more form of it, which Quarkus
 * does not know. Delete this class together with {@code netty.version} in pom.xml.
 */
@TargetClass(SslContext.class)
@SuppressWarnings("unused") // The signatures must equal those of Netty.
final class NettyClientTls {

    private NettyClientTls() {}

    @Substitute
    @SafeVarargs
    static SslContext newClientContextInternal(
            SslProvider provider,
            Provider jdkProvider,
            X509Certificate[] trusted,
            TrustManagerFactory trustManagers,
            X509Certificate[] chain,
            PrivateKey key,
            String keyPassword,
            KeyManagerFactory keyManagers,
            Iterable<String> ciphers,
            CipherSuiteFilter cipherFilter,
            ApplicationProtocolConfig alpn,
            String[] protocols,
            long sessionCacheSize,
            long sessionTimeout,
            boolean startTls,
            boolean ocsp,
            SecureRandom random,
            String keyStoreType,
            String identification,
            Map.Entry<SslContextOption<?>, Object>... options) {
        if (ocsp) {
            throw new IllegalArgumentException("The JDK's TLS does not support OCSP stapling here");
        }
        Object context = new JdkClientContext(
                jdkProvider,
                trusted,
                trustManagers,
                chain,
                key,
                keyPassword,
                keyManagers,
                ciphers,
                cipherFilter,
                alpn,
                protocols,
                sessionCacheSize,
                sessionTimeout,
                random,
                keyStoreType,
                identification,
                new Resumptions());
        return (SslContext) context;
    }

    /** Stands for a constructor that is private to Netty's package. */
    @TargetClass(className = "io.netty.handler.ssl.JdkSslClientContext")
    static final class JdkClientContext {

        @Alias
        JdkClientContext(
                Provider jdkProvider,
                X509Certificate[] trusted,
                TrustManagerFactory trustManagers,
                X509Certificate[] chain,
                PrivateKey key,
                String keyPassword,
                KeyManagerFactory keyManagers,
                Iterable<String> ciphers,
                CipherSuiteFilter cipherFilter,
                ApplicationProtocolConfig alpn,
                String[] protocols,
                long sessionCacheSize,
                long sessionTimeout,
                SecureRandom random,
                String keyStoreType,
                String identification,
                Resumptions resumptions) {}
    }

    /** Stands for a class that is private to Netty's package. */
    @TargetClass(className = "io.netty.handler.ssl.ResumptionController")
    static final class Resumptions {

        @Alias
        Resumptions() {}
    }
}
