package dev.rensa.network.released;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** The build of the last release, which {@code scripts/cluster.sh} makes and names in a system property. */
public final class ReleasedCheckout {

    private ReleasedCheckout() {}

    /** Skips the test without that build. */
    public static Path folder() {
        String folder = System.getProperty("released.checkout", "");
        assumeTrue(!folder.isEmpty(), "The test needs a build of the last release. Run ./rensa test upgrade.");
        return Path.of(folder);
    }
}
