package dev.rensa.node.app.settings;

import io.smallrye.config.EnvConfigSource;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Rejects unknown settings from any configuration source. */
public final class SettingsCheck {

    private SettingsCheck() {}

    /**
     * Checks all sources.
     *
     * @throws CannotStartException naming the setting, its source and the nearest one that exists
     */
    public static void check(Config config) {
        SettingNames names = new SettingNames(NodeConfig.class);
        Set<String> environment = System.getenv().keySet();
        for (ConfigSource source : config.getConfigSources()) {
            // The environment source also derives property names from all variables, including those of other programs.
            if (!(source instanceof EnvConfigSource)) {
                refuse(names.refuseProperties(source.getPropertyNames()), source.getName());
            }
        }
        refuse(names.refuseVariables(environment), "the environment");
    }

    private static void refuse(Optional<String> complaint, String source) {
        complaint.ifPresent(sentence -> {
            throw new CannotStartException(sentence + " The setting comes from " + source + ".");
        });
    }
}
