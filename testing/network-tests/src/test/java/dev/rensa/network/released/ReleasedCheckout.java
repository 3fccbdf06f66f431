package dev.rensa.network.released;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** The builds of released versions, which {@code scripts/cluster.sh} makes and names in system properties. */
public final class ReleasedCheckout {

    private ReleasedCheckout() {}

    /**
     * The folder that a property names. Skips the test without it.
     *
     * @param command the command that sets the property
     */
    public static Path namedBy(String property, String command) {
        String folder = System.getProperty(property, "");
        assumeTrue(
                !folder.isEmpty(), () -> "The test needs a released build in -D" + property + ". Run " + command + ".");
        return Path.of(folder);
    }
}
