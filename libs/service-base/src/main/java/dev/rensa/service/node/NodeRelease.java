package dev.rensa.service.node;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A wallet or explorer needs nodes of its own or the previous release. Newer nodes keep the API, so they work too. */
final class NodeRelease {

    // The previous release. It is not derived from the build's version, which can lag behind the changelog.
    private static final int OLDEST_MAJOR = 0;
    private static final int OLDEST_MINOR = 8;

    static final String OLDEST = OLDEST_MAJOR + "." + OLDEST_MINOR;

    private static final Pattern MAJOR_AND_MINOR = Pattern.compile("([0-9]{1,9})\\.([0-9]{1,9})");

    private NodeRelease() {}

    /**
     * Judges the version in a node's status. A snapshot counts as its release, because release 0.8 reports one. A
     * version without numbers comes from a custom build, and is accepted.
     */
    static boolean isTooOld(@Nullable String version) {
        Matcher numbers = MAJOR_AND_MINOR.matcher(Objects.requireNonNullElse(version, ""));
        if (!numbers.lookingAt()) {
            return false;
        }
        int major = Integer.parseInt(numbers.group(1));
        int minor = Integer.parseInt(numbers.group(2));
        return major < OLDEST_MAJOR || (major == OLDEST_MAJOR && minor < OLDEST_MINOR);
    }
}
