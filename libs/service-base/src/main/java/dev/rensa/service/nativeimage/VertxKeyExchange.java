package dev.rensa.service.nativeimage;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Keeps OpenSSL out of native programs. Our patched Vert.x calls OpenSSL in two methods that Quarkus does not know.
 * Delete this class together with {@code vertx.version} in pom.xml.
 */
@TargetClass(className = "io.vertx.core.net.impl.SslEngineUtils")
final class VertxKeyExchange {

    private VertxKeyExchange() {}

    @Substitute
    public static void applyKeyExchangeGroups(SSLEngine engine, List<String> groups) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setNamedGroups(groups.toArray(new String[0]));
        engine.setSSLParameters(parameters);
    }

    /** Answers the question for post-quantum key exchange without loading OpenSSL. */
    @TargetClass(className = "io.vertx.core.net.OpenSSLEngineOptions")
    static final class OpenSslOptions {

        private OpenSslOptions() {}

        @Substitute
        public static boolean isPqcAvailable() {
            return false;
        }
    }
}
