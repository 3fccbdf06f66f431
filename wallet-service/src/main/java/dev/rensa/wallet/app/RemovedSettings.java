package dev.rensa.wallet.app;

import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValidationException.Problem;
import java.util.Map;
import org.eclipse.microprofile.config.Config;

/** Refuses the settings that the last release has accepted, and names their upgrade step. */
final class RemovedSettings {

    private static final String NO_PACKING = "The wallet does not pack payments.";

    /** Why each setting is gone. */
    static final Map<String, String> REASONS = Map.of(
            "rensa.wallet.packing.enabled", NO_PACKING,
            "rensa.wallet.packing.after", NO_PACKING,
            "rensa.wallet.packing.max-delay", NO_PACKING,
            "rensa.wallet.shared-earnings", "Earnings are always shared.");

    private RemovedSettings() {}

    /** Asks for each name, because that also finds environment variables. */
    static void refuse(Config config) {
        Problem[] problems = REASONS.keySet().stream()
                .filter(name -> config.getOptionalValue(name, String.class).isPresent())
                .sorted()
                .map(name -> new Problem(name + " no longer exists. " + REASONS.get(name)
                        + " Remove the setting: docs/operate/upgrades.md#upgrade-to-09"))
                .toArray(Problem[]::new);
        if (problems.length > 0) {
            throw new ConfigValidationException(problems);
        }
    }
}
