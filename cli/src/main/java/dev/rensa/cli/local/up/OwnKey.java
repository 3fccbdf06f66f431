package dev.rensa.cli.local.up;

import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.local.ValidatorSecrets;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.MemberLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The private key of the one node that a founder or a newcomer runs. */
final class OwnKey {

    private static final String FOLDER = "validator";
    private static final String MEMBER_FILE = "member.txt";
    private static final int NAME_DIGITS = 4;

    private final String secret;
    private final PublicKey key;
    private final Optional<MemberLine> line;

    private OwnKey(String secret, Optional<MemberLine> line, Path place) {
        this.secret = secret;
        this.line = line;
        try (PrivateKey own = PrivateKey.of(HexFormat.of().parseHex(secret))) {
            this.key = own.publicKey();
        } catch (IllegalArgumentException _) {
            throw CommandFailure.refused("no-key", "The key in " + place + " is damaged.");
        }
    }

    /**
     * The folder that the options name, or a member's in a usual place. A key without a member line needs the option,
     * because it probably runs in a cluster already.
     */
    static Optional<Path> folderFor(UpOptions options) {
        Stream<Path> beside = Stream.ofNullable(options.genesis).map(file -> file.resolveSibling(FOLDER));
        return Optional.ofNullable(options.validator)
                .or(() -> Stream.concat(Stream.of(Path.of(FOLDER)), beside)
                        .filter(folder -> Files.exists(folder.resolve(MEMBER_FILE)))
                        .findFirst());
    }

    /** Whether a file lies in the folder of a member's key. */
    static boolean liesBeside(Path file) {
        return Files.exists(file.resolveSibling(MEMBER_FILE));
    }

    /** Reads what {@code validator-key} has written. */
    static OwnKey ofFolder(Path folder) throws IOException {
        Path file = folder.resolve(MEMBER_FILE);
        List<String> secrets = ValidatorSecrets.beside(file);
        if (secrets.isEmpty()) {
            throw CommandFailure.refused(
                    "no-key", folder + " holds no key. --validator FOLDER names the one from ./rensa validator-key.");
        }
        OwnKey own = new OwnKey(secrets.getFirst(), DurableFiles.readValue(file).map(MemberLine::parse), folder);
        if (own.line.filter(it -> !it.key().equals(own.key)).isPresent()) {
            throw CommandFailure.refused("no-key", file + " belongs to another key than the one in its folder.");
        }
        return own;
    }

    /** The key with which node-1 has run, or with which it was refused. */
    static Optional<OwnKey> ofHome(NetworkHome home) throws IOException {
        Path ofNode = home.data(ProcessName.FIRST_NODE).resolve("node.key");
        Path file = home.settings().links().has(LinkEntry.NAME) || !Files.exists(ofNode) ? home.ownKeyFile() : ofNode;
        return DurableFiles.readValue(file).map(secret -> new OwnKey(secret, Optional.empty(), file));
    }

    static OwnKey create(NetworkHome home) {
        return new OwnKey(randomSecret(), Optional.empty(), home.ownKeyFile());
    }

    private static String randomSecret() {
        byte[] random = new byte[PrivateKey.LENGTH];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    PublicKey key() {
        return key;
    }

    Optional<MemberLine> line() {
        return line;
    }

    /** Without a member line, the start of the key tells users with the same name apart. */
    String name() {
        String digits = "-" + key.toHex().substring(0, NAME_DIGITS);
        String ofUser = System.getProperty("user.name", "").toLowerCase(Locale.ROOT) + digits;
        return line.map(MemberLine::name).orElse(MemberLine.isName(ofUser) ? ofUser : "node" + digits);
    }

    /** Keeps another key of that file beside it, because it may be the only copy. */
    void write(Path file) throws IOException {
        Optional<String> former = DurableFiles.readValue(file).filter(stored -> !stored.equals(secret));
        if (former.isPresent()) {
            Path kept = Stream.iterate(1, number -> number + 1)
                    .map(number -> file.resolveSibling(file.getFileName() + ".former-" + number))
                    .filter(path -> !Files.exists(path))
                    .findFirst()
                    .orElseThrow();
            DurableFiles.writeSecret(kept, (former.get() + "\n").getBytes(StandardCharsets.UTF_8));
        }
        DurableFiles.writeSecret(file, (secret + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
