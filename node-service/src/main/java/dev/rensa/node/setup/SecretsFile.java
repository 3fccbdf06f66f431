package dev.rensa.node.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/** The {@code secrets.yaml} of an installation, as {@link InstallationSecrets} has written it. */
record SecretsFile(Path path) {

    /** New entries go to the end, so the file must end with the pods' keys. */
    private static final Pattern ENDS_WITH_PODS = Pattern.compile("\n  node-\\d+\\.(admin-)?key: .*\\s*\\z");

    /**
     * Appends the entries of a pod.
     *
     * @throws SetupException if the file has another form, or already has a key for that pod
     */
    void addPod(int pod, String entries) {
        if (pod < 0) {
            throw new SetupException("--pod must be the number of a pod, such as 4 for rensa-node-4.");
        }
        try {
            String text = Files.readString(path);
            if (!ENDS_WITH_PODS.matcher(text).find()) {
                throw new SetupException(path + " does not end with the keys of pods. Name the secrets.yaml that"
                        + " ./rensa genesis or ./rensa validator-key has written.");
            }
            if (text.contains(" node-" + pod + ".key:")) {
                throw new SetupException(path + " already has a key for pod " + pod + ". A key is never replaced.");
            }
            String addition = text.endsWith("\n") ? entries : "\n" + entries;
            Files.writeString(path, addition, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
        } catch (IOException e) {
            throw new SetupException("The key cannot be added to " + path + ": " + e + ".");
        }
    }
}
