package dev.rensa.cli.member;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.host.AtomicFile;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.ListRevision;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.text.DocumentText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A list of members on disk. An edit keeps the other lines and the comments, and happens whole or not at all. */
record MemberListFile(Path path) {

    MemberList read() {
        try {
            return parse(text());
        } catch (IOException e) {
            throw failure("read", e);
        }
    }

    /**
     * Adds a member, or updates the line with the same name and key.
     *
     * @param removedAt the block that voted the key out, if it is to be a reader again
     */
    void add(MemberLine member, OptionalLong removedAt) {
        edit(text -> {
            MemberList list = parse(text);
            Map<PublicKey, Long> marks = new HashMap<>(list.readersAfter());
            removedAt.ifPresent(height -> marks.put(member.key(), height));
            String line = new MemberList(List.of(member), marks).toText().strip();
            long revision = ListRevision.of(text) + 1;
            if (list.byName(member.name()).map(MemberLine::key).equals(Optional.of(member.key()))) {
                return joined(text.lines()
                        .map(old -> isOf(member, old) ? ListRevision.stamp(line + commentOf(old), revision) : old));
            }
            try {
                var _ = list.with(member);
            } catch (InvalidMemberException e) {
                String advice = e.reason() == InvalidMemberException.Reason.DUPLICATE_NAME
                        ? " To give that member a new key, remove it first."
                        : "";
                throw new CommandFailure(ExitStatus.USAGE, e.code(), e.getMessage() + advice);
            }
            return joined(Stream.concat(text.lines(), Stream.of(ListRevision.stamp(line, revision))));
        });
    }

    void remove(MemberLine member) {
        edit(text -> {
            if (parse(text).members().stream().allMatch(other -> other.key().equals(member.key()))) {
                throw CommandFailure.refused(
                        "last-member", member.name() + " is the last member, and a node accepts no empty list.");
            }
            return joined(text.lines().filter(line -> !isOf(member, line)));
        });
    }

    private static boolean isOf(MemberLine member, String line) {
        return MemberList.parse(line).byKey(member.key()).isPresent();
    }

    private static String commentOf(String line) {
        return line.contains("#") ? " " + line.substring(line.indexOf('#')) : "";
    }

    private static String joined(Stream<String> lines) {
        return lines.map(line -> line + "\n").collect(Collectors.joining());
    }

    /** The lock has its own file, because the list's file is replaced. */
    private void edit(UnaryOperator<String> change) {
        try {
            // A refused change leaves no lock file behind.
            var _ = change.apply(text());
            Path file = path.toRealPath();
            Path lock = file.resolveSibling("." + file.getFileName() + ".lock");
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var _ = channel.lock()) {
                replace(file, revised(change.apply(text())));
            }
        } catch (IOException e) {
            throw failure("changed", e);
        }
    }

    private static void replace(Path file, String text) throws IOException {
        try (AtomicFile next = new AtomicFile(file, "." + file.getFileName() + ".new")) {
            // The node may run as another user.
            next.keepPermissions();
            Files.writeString(next.draft(), text);
            next.commit();
        }
    }

    /** The revision lets a node recognise an earlier list after a rollback. */
    private static String revised(String text) {
        return ListRevision.set(text, ListRevision.of(text) + 1);
    }

    private String text() throws IOException {
        if (Files.size(path) > MemberList.MAX_FILE_BYTES) {
            throw CommandFailure.usage(path + " is too large for a list of members.");
        }
        return DocumentText.decode(Files.readAllBytes(path));
    }

    private MemberList parse(String text) {
        try {
            return MemberList.parse(text);
        } catch (InvalidMemberException e) {
            throw new CommandFailure(ExitStatus.USAGE, e.code(), "Correct " + path + " first. " + e.getMessage());
        }
    }

    private CommandFailure failure(String verb, IOException cause) {
        return CommandFailure.usage(path + " cannot be " + verb + ": " + UserFiles.reason(cause) + ".");
    }
}
