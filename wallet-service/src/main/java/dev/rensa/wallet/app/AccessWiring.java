package dev.rensa.wallet.app;

import dev.rensa.protocol.text.HeaderKey;
import dev.rensa.service.origin.SignInProxy;
import dev.rensa.wallet.access.ApiKeyStore;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.access.KeyExport;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.api.caller.AccessSettings;
import dev.rensa.wallet.node.Nodes;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Creates the components for access control. */
@Singleton
class AccessWiring {

    private static final Logger LOG = Logger.getLogger(AccessWiring.class);

    private final WalletConfig.Access config;
    private final boolean tokens;

    AccessWiring(
            WalletConfig config,
            @ConfigProperty(name = "quarkus.oidc.tenant-enabled", defaultValue = "false") boolean tokens,
            @ConfigProperty(name = "quarkus.oidc.token.audience") Optional<List<String>> audience,
            @ConfigProperty(name = "quarkus.oidc.roles.role-claim-path") Optional<String> rolesClaim) {
        this.config = config.access();
        this.tokens = tokens;
        requireAudience(tokens, audience);
        requireRolesClaim(tokens, rolesClaim);
    }

    /** No default is safe: Keycloak lets every user copy the realm roles of other applications into {@code groups}. */
    static void requireRolesClaim(boolean tokens, Optional<String> claim) {
        if (tokens && claim.isEmpty()) {
            throw new IllegalArgumentException(
                    "quarkus.oidc.tenant-enabled is true without quarkus.oidc.roles.role-claim-path: name the claim that"
                            + " has only this wallet's roles. With Keycloak that is resource_access/CLIENT/roles, and"
                            + " never `groups`. See docs/operate/upgrades.md#settings-to-add");
        }
    }

    /** Otherwise the issuer's tokens for other services would be valid here. */
    static void requireAudience(boolean tokens, Optional<List<String>> audience) {
        if (tokens && audience.orElse(List.of()).isEmpty()) {
            throw new IllegalArgumentException(
                    "quarkus.oidc.tenant-enabled is true without quarkus.oidc.token.audience: set the "
                            + "audience that tokens for this wallet must have");
        }
    }

    @Produces
    @ApplicationScoped
    KeyExport keyExport(Nodes nodes) {
        return new ConfiguredExport(config.keyExport(), nodes::network);
    }

    @Produces
    @Singleton
    AccessSettings accessSettings() {

        return new AccessSettings(
                config.allowedHosts().orElse(Set.of()).stream()
                        .map(host -> host.toLowerCase(Locale.ROOT))
                        .collect(Collectors.toUnmodifiableSet()),
                tokens,
                config.requestsPerSecond(),
                config.unknownPerSecond());
    }

    @Produces
    @Singleton
    SignInProxy signInProxy(WalletConfig config) {
        return new SignInProxy(
                config.signIn().host(),
                config.signIn().otherHost(),
                config.signIn().signOutUrl());
    }

    @Produces
    @Singleton
    KeyRing keyRing(ApiKeyStore store, AuditLog audit, SecureRandom random, Clock clock) {
        return new KeyRing(store, audit, adminKey(), tokens, random, clock);
    }

    void warnIfOpen(@Observes StartupEvent event, KeyRing ring) {
        if (ring.isOpen()) {
            LOG.warn("no API key is configured: on a test network any local process can spend, and on a real one "
                    + "every call is refused. Set rensa.wallet.access.admin-key");
        }
    }

    private Optional<String> adminKey() {
        if (config.adminKey().isPresent() && config.adminKeyFile().isPresent()) {
            throw new IllegalArgumentException(
                    "both rensa.wallet.access.admin-key and rensa.wallet.access.admin-key-file are set: choose one");
        }
        return config.adminKeyFile()
                .map(file -> {
                    try {
                        return HeaderKey.ofFile(Files.readAllBytes(file));
                    } catch (IOException e) {
                        throw new UncheckedIOException(
                                "the file of rensa.wallet.access.admin-key-file cannot be read: " + file, e);
                    }
                })
                .or(() -> config.adminKey().map(HeaderKey::of));
    }
}
