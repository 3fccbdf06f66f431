package dev.rensa.explorer.app;

import dev.rensa.service.origin.SignInProxy;
import dev.rensa.service.setting.SettingChecks;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.time.Duration;

/** The limits of the settings in {@link ExplorerConfig}. Quarkus finds this class in {@code META-INF/services}. */
public final class ExplorerConfigChecks implements SmallRyeConfigBuilderCustomizer {

    @Override
    public void configBuilder(SmallRyeConfigBuilder builder) {
        builder.withValidator(SettingChecks.of(ExplorerConfig.class, ExplorerConfigChecks::check));
    }

    private static void check(ExplorerConfig config, SettingChecks checks) {
        new SignInProxy(
                        config.signIn().host(),
                        config.signIn().otherHost(),
                        config.signIn().signOutUrl())
                .check(checks);
        // A lease must outlast the normal pauses of the process.
        checks.atLeast("lease", config.lease(), Duration.ofSeconds(2));
        checks.inRange("passports", config.passports(), 0, 1_000_000);
        config.window().ifPresent(window -> checks.atLeast("window", window, Duration.ofDays(1)));
        checks.inRange("history", config.history(), Duration.ofMinutes(1), Duration.ofDays(60));
        checks.inRange("history-entries", config.historyEntries(), 1_000, 10_000_000);
    }
}
