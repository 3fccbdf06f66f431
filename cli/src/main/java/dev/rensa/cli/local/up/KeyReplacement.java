package dev.rensa.cli.local.up;

import dev.rensa.cli.local.HomeProcesses;
import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.MemberList;
import dev.rensa.protocol.text.DocumentText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code up --validator} in a folder that has a ledger. The node's store keeps the votes of two keys apart. */
final class KeyReplacement {

    private KeyReplacement() {}

    /** Only the option replaces a key, because {@code ./validator} may still hold the stolen one. */
    static void addTo(StartPlan plan, NetworkHome home, UpOptions options, Terminal terminal) throws IOException {
        Optional<Path> folder = OwnKey.folderFor(options);
        if (folder.isEmpty()) {
            return;
        }
        OwnKey own = OwnKey.ofFolder(folder.get());
        Optional<PublicKey> former = OwnKey.ofHome(home).map(OwnKey::key);
        if (former.equals(Optional.of(own.key()))) {
            return;
        }
        if (options.validator == null) {
            terminal.note("node-1 has another key than the one in " + folder.get() + ". To replace it, run ./rensa down"
                    + " and ./rensa up --validator " + folder.get() + ".");
            return;
        }
        if (new HomeProcesses(home, terminal).anyRuns()) {
            throw CommandFailure.refused("already-running", "node-1 has another key. Stop it first: ./rensa down.");
        }
        plan.runAs(own, own.line());
        if (home.hasMembers()) {
            String name = plan.links().find(LinkEntry.NAME).orElseThrow();
            MemberLine line = own.line()
                    .orElse(new MemberLine(name, own.key(), home.settings().peerAddress()));
            plan.listMembers(replace(home.membersFile(), former.orElse(own.key()), line));
        }
    }

    /** The other lines keep their comments and marks. */
    private static String replace(Path file, PublicKey former, MemberLine line) throws IOException {
        String text = DocumentText.decode(Files.readAllBytes(file));
        boolean isListed = Founding.parse(text, file).byKey(line.key()).isPresent();
        String others = text.lines()
                .filter(each -> former.equals(line.key())
                        || MemberList.parse(each).byKey(former).isEmpty())
                .collect(Collectors.joining("\n"));
        if (isListed) {
            return others;
        }
        // This refuses the name of another member.
        var _ = MemberList.parse(others).with(line);
        return others + "\n" + line;
    }
}
