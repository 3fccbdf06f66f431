package dev.rensa.cli.command;

import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.session.ThisMachine;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.error.JointException;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.client.joint.Proposal;
import dev.rensa.client.joint.Signer;
import dev.rensa.client.json.JsonObject;
import dev.rensa.host.AtomicFile;
import dev.rensa.protocol.text.DocumentText;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The signer's own file of a joint account, and the files of proposals that are read against it. */
final class AccountFile {

    /** It contains the genesis, which can have a million accounts. */
    static final int MAX_BYTES = 256 << 20;

    /** Several times the largest transaction with its definitions and signatures. */
    private static final int MAX_PROPOSAL_BYTES = 1 << 20;

    @Option(
            names = "--account",
            required = true,
            paramLabel = "FILE",
            description = "your own file of the joint account, never one that came with a proposal")
    Path file = Path.of("");

    JointAccount read(Terminal terminal) {
        JointAccount account = naming(file, () -> JointAccount.parse(UserFiles.readText(file, MAX_BYTES, terminal)));
        ThisMachine.network(terminal)
                .flatMap(settings -> settings.links().find(LinkEntry.NETWORK))
                .filter(own -> !own.equals(account.networkHash()))
                .ifPresent(_ -> terminal.note("WARNING: " + file + " belongs to another network than this machine's."));
        return account;
    }

    /** Reads one proposal from its copies. */
    Proposal read(List<Path> copies, Terminal terminal) {
        JointAccount account = read(terminal);
        Proposal all = read(account, copies.getFirst(), terminal);
        for (Path copy : copies.subList(1, copies.size())) {
            Proposal next = read(account, copy, terminal);
            Proposal earlier = all;
            all = naming(copies.getFirst() + " and " + copy, () -> earlier.combine(next));
        }
        return all;
    }

    static Proposal read(JointAccount account, Path copy, Terminal terminal) {
        return naming(copy, () -> Proposal.parse(account, UserFiles.readText(copy, MAX_PROPOSAL_BYTES, terminal)));
    }

    /** Adds the names of files to the library's refusal of their content. */
    static <T> T naming(Object files, Supplier<T> reading) {
        try {
            return reading.get();
        } catch (JointException e) {
            throw new JointException(e.code(), files + ": " + e.getMessage());
        }
    }

    /** What signers must know if this machine's clock has passed the proposal's deadline. */
    static Optional<String> lateness(Proposal proposal) {
        return proposal.deadline()
                .filter(Instant.now()::isAfter)
                .map(deadline -> "Its deadline " + deadline
                        + " has passed. Unless it was carried out before, it is too late. `joint submit` tells which.");
    }

    static void warnIfLate(Proposal proposal, Terminal terminal) {
        lateness(proposal).ifPresent(late -> terminal.note("WARNING: " + late));
    }

    /** Adds a proposal's signatures to its file, whole or not at all. It keeps those that the file has got meanwhile. */
    static Proposal update(Path copy, Proposal proposal) throws IOException {
        Path real = copy.toRealPath();
        try (AtomicFile next = new AtomicFile(real, ".rensa-" + UUID.randomUUID())) {
            // Closing any other stream of the file would give up the lock, so this copy comes first.
            next.keepPermissions();
            while (true) {
                Object opened = identityOf(real);
                try (FileChannel channel = FileChannel.open(real, StandardOpenOption.READ, StandardOpenOption.WRITE);
                        var _ = channel.lock()) {
                    // The command that had the lock before may have replaced the file.
                    if (Objects.equals(opened, identityOf(real))) {
                        byte[] present = Channels.newInputStream(channel).readNBytes(MAX_PROPOSAL_BYTES);
                        Proposal all =
                                proposal.combine(Proposal.parse(proposal.account(), DocumentText.decode(present)));
                        Files.writeString(next.draft(), all.toJson() + "\n");
                        next.commit();
                        return all;
                    }
                }
            }
        }
    }

    private static @Nullable Object identityOf(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    /** Writes a new file. An existing one may have signatures, or be the account that a signer has checked. */
    static void create(Path target, String json) {
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new CommandFailure(ExitStatus.USAGE, "file", target + " exists already. Name a new file.");
        }
        UserFiles.write(target, (json + "\n").getBytes(StandardCharsets.UTF_8));
    }

    static void show(JointAccount account, Terminal terminal) {
        account.describe().forEach(terminal::say);
        terminal.result(json(account));
    }

    static void show(Proposal proposal, Terminal terminal) {
        proposal.describe().forEach(terminal::say);
        warnIfLate(proposal, terminal);
        terminal.result(json(proposal));
    }

    static JsonObject json(JointAccount account) {
        return JsonObject.EMPTY
                .with("address", account.address())
                .with("networkHash", account.networkHash())
                .with("revision", account.revision())
                .with("required", account.policy().required())
                .with(
                        "signers",
                        account.policy().signers().stream()
                                .map(Signer::toString)
                                .toList());
    }

    static JsonObject json(Proposal proposal) {
        return json(proposal.account())
                .with("content", proposal.content())
                .with("digest", HexFormat.of().formatHex(proposal.digest()))
                .with("signed", proposal.signed().stream().map(Signer::name).toList())
                .with("missing", proposal.missing());
    }
}
