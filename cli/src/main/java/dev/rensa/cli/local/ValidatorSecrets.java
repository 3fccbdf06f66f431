package dev.rensa.cli.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The validators' keys that {@code genesis} and {@code validator-key} write for the chart. */
public final class ValidatorSecrets {

    public static final String FILE = "secrets.yaml";

    /** This file exists until the nodes have their keys. It holds whether the keys are new. */
    public static final String KEYS_PENDING = "keys-pending";

    private static final Pattern VALIDATOR_KEY = Pattern.compile("(?m)^ {2}node-[0-9]+\\.key: \"([0-9a-f]+)\"\\h*$");

    private ValidatorSecrets() {}

    /** Gives each validator its key, once, before any node has run. */
    public static void handOutKeys(NetworkHome home) throws IOException {
        Path pending = home.network().resolve(KEYS_PENDING);
        Optional<Boolean> areNew = DurableFiles.readValue(pending).map(Boolean::valueOf);
        if (areNew.isEmpty() || !home.hasGenesis()) {
            return;
        }
        List<String> keys = beside(home.genesis());
        for (ProcessName node : ProcessName.nodes(keys.size())) {
            Path file = home.data(node).resolve("node.key");
            if (!Files.exists(file)) {
                DurableFiles.writeSecret(file, (keys.get(node.number() - 1) + "\n").getBytes(StandardCharsets.UTF_8));
            }
            if (areNew.get()) {
                // Keys that were made just now have never voted.
                DurableFiles.write(file.resolveSibling("first-start"), "");
            }
        }
        DurableFiles.delete(pending);
    }

    /** The private keys in the folder of a file. */
    public static List<String> beside(Path file) throws IOException {
        return VALIDATOR_KEY
                .matcher(DurableFiles.readValue(file.resolveSibling(FILE)).orElse(""))
                .results()
                .map(found -> found.group(1))
                .limit(ProcessName.MAX_NODES)
                .toList();
    }
}
