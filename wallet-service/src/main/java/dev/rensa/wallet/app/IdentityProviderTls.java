package dev.rensa.wallet.app;

import dev.rensa.service.tls.TlsRenewals;
import io.quarkus.oidc.Oidc;
import io.quarkus.tls.TlsConfigurationRegistry;
import io.quarkus.tls.runtime.config.TlsConfig;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Set;
import org.eclipse.microprofile.config.Config;

/** Lets the OIDC client follow a renewed authority. */
@Singleton
class IdentityProviderTls {

    /** The registry refuses to replace these. */
    private static final Set<String> RESERVED =
            Set.of(TlsConfig.DEFAULT_NAME, TlsConfig.JAVA_NET_SSL_TLS_CONFIGURATION_NAME);

    /** Quarkus sends this event just before it builds the client, which reads the registry only once. */
    void follow(@Observes Oidc event, Config config, TlsRenewals renewals, TlsConfigurationRegistry registry) {
        config.getOptionalValue("quarkus.oidc.tls.tls-configuration-name", String.class)
                .filter(name -> !RESERVED.contains(name))
                .ifPresent(name -> renewals.configuration(name).ifPresent(tls -> registry.register(name, tls)));
    }
}
