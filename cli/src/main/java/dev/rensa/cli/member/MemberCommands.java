package dev.rensa.cli.member;

import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.join.Invitation;
import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.session.ThisMachine;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.api.member.MembersView.MemberView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.member.ValidatorKeyText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows and edits the list of members. */
@Command(name = "members", description = "Show, add or remove the members that may connect to your node.")
public final class MemberCommands {

    private static final String FILE = "another list than that of ./rensa up, such as the chart's";

    /** Several times what a node needs to reload its list. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private MemberCommands() {}

    @Command(
            name = "list",
            description = "Show the members, their roles and their lines.",
            footer = {"members list", "members list --file members.txt"})
    static void list(
            @Option(names = "--file", paramLabel = "FILE", description = FILE) @Nullable Path file,
            @Mixin NodeSession session) {
        Terminal terminal = session.terminal();
        Optional<NodeSession.Reached> node = file == null ? node(null, session) : Optional.empty();
        List<JsonObject> members = node.map(KnownMembers::of)
                .filter(KnownMembers::hasList)
                .map(KnownMembers::all)
                .orElseGet(() -> listFile(file, session).read().members().stream()
                        .map(MemberCommands::json)
                        .toList());
        TextTable table = new TextTable().row("NAME", "ROLE", "LINK", "LINE");
        for (JsonObject member : members) {
            table.row(
                    member.findText("name").orElse("(not listed)"),
                    member.findText("role").orElse("-"),
                    link(member),
                    member.findText("line")
                            .orElseGet(() -> ValidatorKeyText.of(PublicKey.fromHex(member.text("nodeKey")))));
        }
        terminal.result(JsonObject.EMPTY.with("members", members));
        terminal.say(table);
        node.flatMap(it -> it.status().findObject("membership")).ifPresent(membership -> {
            membership.findText("listProblem").ifPresent(terminal::note);
            membership.findText("message").ifPresent(terminal::note);
        });
    }

    private static String link(JsonObject member) {
        if (!member.has("permitted")) {
            return "-";
        }
        if (!member.flag("permitted")) {
            return "cut off";
        }
        return member.flag("connected") ? "connected" : "no direct link";
    }

    @Command(
            name = "add",
            description = {
                "Permit and name a node, and print the line with which it joins.",
                "A validator that was voted out becomes a reader again."
            },
            footer = {"members add LINE", "members add LINE --file members.txt"})
    static void add(
            @Parameters(paramLabel = "LINE", description = "the member line that the newcomer has sent") String line,
            @Option(names = "--file", paramLabel = "FILE", description = FILE) @Nullable Path file,
            @Mixin NodeSession session)
            throws IOException {
        Terminal terminal = session.terminal();
        MemberLine member = parse(line);
        MemberListFile list = listFile(file, session);
        Optional<NodeSession.Reached> node = node(file, session);
        OptionalLong removedAt = node.flatMap(it -> ask(it, member))
                .map(known -> known.findNumber("removedAt"))
                .orElse(OptionalLong.empty());
        boolean wasListed = list.read().byKey(member.key()).isPresent();
        list.add(member, removedAt);
        Optional<String> invitation = Optional.empty();
        if (file == null && node.isPresent()) {
            await(
                    terminal,
                    () -> ask(node.get(), member)
                            .filter(known -> known.findText("line").equals(Optional.of(member.toString()))
                                    && !known.text("role").equals(MemberView.VOTED_OUT))
                            .isPresent());
            invitation = Invitation.line(NetworkHome.of(terminal));
        }
        terminal.result(json(member).with("join", invitation.orElse(null)));
        terminal.say(member.name() + (wasListed ? " was already in " : " is now in ") + list.path() + ".");
        removedAt.ifPresent(height -> terminal.say("It was voted out in block " + height + ", and may read again."));
        if (node.isEmpty()) {
            terminal.note("No node was asked. If this key was voted out, it stays cut off until you repeat the command "
                    + (file == null ? "while your node runs." : "with --node-url."));
        } else if (file == null && KnownMembers.of(node.get()).json().flag("restricted")) {
            terminal.note("Your node also has rensa.peer.allowed-keys, which must contain this key too.");
        }
        if (invitation.isPresent()) {
            terminal.say("It joins with this line:");
            terminal.say("  " + invitation.get());
        } else if (file == null) {
            terminal.say(terminal.command("up --listen ADDRESS") + " prints the line with which it joins.");
        }
    }

    @Command(
            name = "remove",
            description = {
                "Delete a member's line. A reader is then cut off.",
                "A validator stays until it is voted out."
            },
            footer = "members remove auditor")
    static void remove(
            @Parameters(paramLabel = "MEMBER", description = "its name or its key") String word,
            @Option(names = "--file", paramLabel = "FILE", description = FILE) @Nullable Path file,
            @Mixin NodeSession session) {
        Terminal terminal = session.terminal();
        MemberListFile list = listFile(file, session);
        MemberLine member = find(word, list.read());
        Optional<NodeSession.Reached> node = node(file, session);
        boolean isValidator = node.flatMap(it -> ask(it, member))
                .filter(known -> known.text("role").equals(MemberView.VALIDATOR))
                .isPresent();
        list.remove(member);
        if (file == null && node.isPresent()) {
            await(
                    terminal,
                    () -> ask(node.get(), member)
                            .filter(known -> known.has("line"))
                            .isEmpty());
        }
        terminal.result(json(member));
        terminal.say(member.name() + " is no longer in " + list.path() + ". Each member edits its own list.");
        if (isValidator || node.isEmpty()) {
            terminal.note((isValidator ? "It is a validator, so it" : "If it is a validator, it")
                    + " can still connect until it is voted out with "
                    + terminal.command("validators remove " + ValidatorKeyText.of(member.key())) + ".");
        }
    }

    private static MemberLine find(String word, MemberList list) {
        return (KnownMembers.isKey(word) ? list.byKey(KnownMembers.parseKey(word)) : list.byName(word))
                .orElseThrow(() -> new CommandFailure(
                                ExitStatus.USAGE,
                                "unknown-name",
                                "The list has no member '" + word + "'. It has these:")
                        .listing(list.members().stream().map(MemberLine::name).toList()));
    }

    private static MemberLine parse(String line) {
        try {
            return MemberLine.parse(line);
        } catch (InvalidMemberException e) {
            throw new CommandFailure(ExitStatus.USAGE, e.code(), e.getMessage());
        }
    }

    private static JsonObject json(MemberLine member) {
        return JsonObject.EMPTY
                .with("nodeKey", member.key().toHex())
                .with("name", member.name())
                .with("line", member.toString());
    }

    /** A list is never created here, because it would close an open network to its present nodes. */
    private static MemberListFile listFile(@Nullable Path file, NodeSession session) {
        if (file != null) {
            return new MemberListFile(file);
        }
        if (!session.isLocal()) {
            throw CommandFailure.usage("Name that node's list of members (rensa.members-file) with --file.");
        }
        return NetworkHome.find(session.terminal())
                .map(NetworkHome::membersFile)
                .filter(Files::exists)
                .map(MemberListFile::new)
                .orElseThrow(() -> CommandFailure.refused(
                        "no-members",
                        "There is no list of members here. A network gets one when it is founded with `./rensa genesis"
                                + " --member LINE`. Name another list with --file."));
    }

    /** Another file may belong to another network, so only a named node is asked about it. A named node must answer. */
    private static Optional<NodeSession.Reached> node(@Nullable Path file, NodeSession session) {
        if (!session.isLocal()) {
            return Optional.of(session.answering().stream()
                    .findFirst()
                    .orElseThrow(() -> new CommandFailure(ExitStatus.UNAVAILABLE, "no-answer", "Check --node-url.")));
        }
        return file == null && ThisMachine.network(session.terminal()).isPresent()
                ? session.answering().stream().findFirst()
                : Optional.empty();
    }

    private static Optional<JsonObject> ask(NodeSession.Reached node, MemberLine member) {
        return KnownMembers.of(node).find(member.key().toHex());
    }

    private static void await(Terminal terminal, BooleanSupplier hasList) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        String reason = terminal.command("status") + " shows whether it can read the file.";
        try (var _ = terminal.progress("Waiting for the node to read the list")) {
            while (System.nanoTime() - deadline < 0) {
                if (hasList.getAsBoolean()) {
                    return;
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        } catch (CommandFailure failure) {
            reason = String.valueOf(failure.getMessage());
        }
        throw new CommandFailure(
                ExitStatus.PARTIAL,
                "not-reloaded",
                "The list is changed, but the node has not confirmed it. " + reason);
    }
}
