package dev.rensa.cli.local;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/** The administrators' keys that the launcher writes for a real network, and for a served wallet. */
public final class AdminKeys {

    private static final int KEY_BYTES = 32;

    private AdminKeys() {}

    /** Writes the key that a service needs at its start, unless it exists or the user has set one. */
    static void provide(ProcessName name, NetworkHome home, NetworkSettings network) throws IOException {
        UserSettings user = home.userSettings(name);
        if (name.isNode() && !user.hasNodeKey() && home.isReal()) {
            createIfMissing(home.nodesKeyFile());
        } else if (name.equals(ProcessName.WALLET)
                && !user.hasWalletKey()
                && (network.links().has(LinkEntry.SERVE) || home.isReal())) {
            createIfMissing(home.walletKeyFile());
        }
    }

    /** The file with the nodes' key, if the URL names one of the folder's nodes. No other node may see that key. */
    public static Optional<Path> fileForNode(String url, NetworkHome home) {
        return Optional.of(home.nodesKeyFile())
                .filter(Files::isReadable)
                .filter(_ -> home.settings().nodes().stream()
                        .anyMatch(node -> url.equals(node.toString()) || url.equals(node + "/")));
    }

    private static void createIfMissing(Path file) throws IOException {
        if (!Files.exists(file)) {
            byte[] key = new byte[KEY_BYTES];
            new SecureRandom().nextBytes(key);
            DurableFiles.writeSecret(file, (HexFormat.of().formatHex(key) + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}
