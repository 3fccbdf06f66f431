package dev.rensa.node.setup;

import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.mnemonic.Mnemonic;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The files of a new network. Those with secrets are readable only by their owner. */
final class NetworkFolder {
    private static final String GENESIS = "genesis.json";
    private static final String SECRETS = "secrets.yaml";
    private static final String VALUES = "values.yaml";
    private static final String WORDS = "owner-words.txt";

    /** With the hash and the longest suffix a name has at most 63 characters. */
    private static final int NAME_LETTERS = 40;

    private static final int HASH_DIGITS = 8;

    private final Path directory;
    private final SecureRandom random;

    NetworkFolder(Path directory, SecureRandom random) {
        this.directory = directory;
        this.random = random;
    }

    Path genesisFile() {
        return directory.resolve(GENESIS);
    }

    Path secretsFile() {
        return directory.resolve(SECRETS);
    }

    Path valuesFile() {
        return directory.resolve(VALUES);
    }

    /** Keys that exist must not be overwritten. */
    void checkEmpty() {
        for (String name : List.of(GENESIS, SECRETS, VALUES, WORDS)) {
            if (Files.exists(directory.resolve(name))) {
                throw new SetupException(directory.resolve(name)
                        + " already exists. Choose another --directory, or move the files of the other network away.");
            }
        }
    }

    void write(Genesis genesis, List<PrivateKey> keys, Optional<Mnemonic> words) {
        String name = objectName(genesis);
        try {
            Files.createDirectories(directory);
            String document = GenesisDocument.of(genesis).toJson();
            Files.writeString(genesisFile(), document + "\n");
            Files.writeString(valuesFile(), values(document, name, keys.size()));
            writeSecret(secretsFile(), secretsOf(name, keys));
            if (words.isPresent()) {
                writeSecret(directory.resolve(WORDS), words.get().words() + "\n");
            }
        } catch (IOException e) {
            throw new SetupException("The files cannot be written to " + directory + ": " + e + ".");
        }
    }

    /**
     * A name that Kubernetes permits. The network's hash makes it unique: Secrets of the same name would replace the keys
     * of another network.
     */
    private static String objectName(Genesis genesis) {
        String letters = genesis.name()
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        String name = letters.isEmpty() ? "network" : letters.substring(0, Math.min(letters.length(), NAME_LETTERS));
        return name + "-" + genesis.networkHash().toHex().substring(0, HASH_DIGITS);
    }

    private String secretsOf(String name, List<PrivateKey> keys) {
        StringBuilder yaml = new StringBuilder("""
            # Keep this file secret. A quorum of the validators' keys controls the ledger.
            apiVersion: v1
            kind: Secret
            metadata:
              name: %s-wallet
            type: Opaque
            stringData:
              admin-key: "%s"
              master-secret: "%s"
            ---
            apiVersion: v1
            kind: Secret
            metadata:
              name: %s-validators
            type: Opaque
            stringData:
              admin-key: "%s"
            """.formatted(name, randomHex(), randomHex(), name, randomHex()));
        for (int i = 0; i < keys.size(); i++) {
            byte[] secret = keys.get(i).toBytes();
            yaml.append("  node-")
                    .append(i)
                    .append(".key: \"")
                    .append(HexFormat.of().formatHex(secret))
                    .append("\"\n");
            Arrays.fill(secret, (byte) 0);
        }
        return yaml.toString();
    }

    private String randomHex() {
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static String values(String document, String name, int validators) {
        return """
            # Values for the Helm chart. More replicas than validators are followers.
            production: true
            genesis:
              document: |
            %s
            node:
              replicas: %d
              validators:
                existingSecret: %s-validators
              admin:
                existingSecret: %s-validators
            wallet:
              admin:
                existingSecret: %s-wallet
              masterSecret:
                existingSecret: %s-wallet
            """.formatted(document.indent(4).stripTrailing(), validators, name, name, name, name);
    }

    private static void writeSecret(Path file, String text) throws IOException {
        boolean hasModes = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        FileAttribute<?>[] ownerOnly = hasModes
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
        try (var channel = Files.newByteChannel(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), ownerOnly)) {
            channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** Describes the files for the user. */
    List<String> describe(boolean withWords) {
        List<String> lines = new ArrayList<>();
        lines.add(genesisFile() + "   the rules and initial balances; every node needs it, and it is not secret");
        lines.add(secretsFile() + "   the validators' keys and other secrets, for Kubernetes; keep it secret");
        lines.add(valuesFile() + "   values for the Helm chart");
        if (withWords) {
            lines.add(directory.resolve(WORDS)
                    + "   recovery words of the account that owns all coins; import them in the wallet, then"
                    + " delete the file");
        }
        return lines;
    }
}
