package dev.rensa.wallet.app;

import dev.rensa.service.origin.SignInProxy;
import dev.rensa.service.setting.SettingChecks;
import dev.rensa.wallet.webhook.Retries;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.time.Duration;
import java.util.List;

/** The limits of the settings in {@link WalletConfig}. Quarkus finds this class in {@code META-INF/services}. */
public final class WalletConfigChecks implements SmallRyeConfigBuilderCustomizer {

    private static final String PUBLIC_URL = "https?://[\\w.:\\[\\]-]+(/[\\w.~/-]*)?";

    @Override
    public void configBuilder(SmallRyeConfigBuilder builder) {
        builder.withValidator(SettingChecks.of(WalletConfig.class, WalletConfigChecks::check));
        // Otherwise Quarkus would refuse them first, without naming the upgrade step.
        RemovedSettings.REASONS.keySet().forEach(builder::withMappingIgnore);
        // Without it, the tokens of a further issuer would get their Keycloak realm roles, which other applications
        // share.
        builder.withDefaultValue("quarkus.oidc.*.roles.role-claim-path", "groups");
    }

    private static void check(WalletConfig config, SettingChecks checks) {
        new SignInProxy(
                        config.signIn().host(),
                        config.signIn().otherHost(),
                        config.signIn().signOutUrl())
                .check(checks);
        checks.require(
                "public-url",
                config.publicUrl().stream().allMatch(url -> url.matches(PUBLIC_URL)),
                "must be a URL such as https://wallet.example, without a query");
        checks.atLeast("confirmations", config.confirmations(), 1);
        config.validBlocks().ifPresent(blocks -> checks.atLeast("valid-blocks", blocks, 1));
        checks.inRange("valid-for", config.validFor(), Duration.ofSeconds(1), Duration.ofDays(365));
        // A lease must outlast the normal pauses of the process.
        checks.atLeast("lease", config.lease(), Duration.ofSeconds(2));

        List<Duration> retries = config.webhooks().retries();
        checks.inRange("webhooks.timeout", config.webhooks().timeout(), Duration.ofSeconds(1), Duration.ofMinutes(1));
        checks.require(
                "webhooks.retries",
                retries.size() <= Retries.MAX_WAITS,
                "must have at most " + Retries.MAX_WAITS + " durations");
        checks.require("webhooks.retries", retries.stream().noneMatch(Duration::isNegative), "must not be negative");

        checks.atLeast("faucet.max-amount", config.faucet().maxAmount(), 1);
        checks.atLeast("faucet.recipient-per-day", config.faucet().recipientPerDay(), 1);
        checks.atLeast("faucet.client-per-hour", config.faucet().clientPerHour(), 1);
        checks.atLeast("access.requests-per-second", config.access().requestsPerSecond(), 1);
        checks.atLeast("access.unknown-per-second", config.access().unknownPerSecond(), 1);
    }
}
