package dev.rensa.cli.local.up;

import dev.rensa.cli.local.CommandFolders;
import dev.rensa.cli.local.DurableFiles;
import dev.rensa.cli.local.FirstNode;
import dev.rensa.cli.local.FolderGroup;
import dev.rensa.cli.local.HomeProcesses;
import dev.rensa.cli.local.LaunchSettings;
import dev.rensa.cli.local.LinkEntry;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.NodeProgram;
import dev.rensa.cli.local.OutsideLinks;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.member.InvalidJoinTextException;
import dev.rensa.protocol.member.JoinText;
import dev.rensa.protocol.member.MemberLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code up --join}: gets the network of a join text from its peer. The node's program checks the answer. */
final class Joining {

    /** The newest inviters that a node dials. It remembers further peers by itself. */
    private static final int MAX_INVITERS = 8;

    private final JoinText text;
    private final NetworkHome home;
    private final UpOptions options;
    private final Terminal terminal;
    private final boolean isRunning;
    private final boolean isFirst;
    private final OwnKey own;

    Joining(String word, NetworkHome home, UpOptions options, Terminal terminal) throws IOException {
        try {
            this.text = JoinText.parse(word);
        } catch (InvalidJoinTextException e) {
            throw CommandFailure.refused("damaged-join-text", e.getMessage());
        }
        this.home = home;
        this.options = options;
        this.terminal = terminal;
        this.isRunning = new HomeProcesses(home, terminal).anyRuns();
        this.isFirst = !isRunning && !home.hasGenesis() && !NetworkGenesis.holdsDevelopmentNetwork(home);
        Optional<Path> folder = isFirst ? OwnKey.folderFor(options) : Optional.ofNullable(options.validator);
        this.own = folder.isPresent()
                ? OwnKey.ofFolder(folder.get())
                : OwnKey.ofHome(home).orElseGet(() -> OwnKey.create(home));
    }

    /** Plans what is known without the peer. */
    void addTo(StartPlan plan) throws IOException {
        if (own.key().equals(text.nodeKey())) {
            throw CommandFailure.usage("This line names your own node. Run it on the machine that wants to join.");
        }
        if (isFirst) {
            plan.enter(text.network(), text.group());
            plan.runAs(own, own.line());
        } else {
            requireSameNetwork(plan.links());
            plan.set(LinkEntry.GROUP, text.group().orElse(""));
        }
        if (options.name != null && plan.links().has(LinkEntry.NAME)) {
            plan.set(LinkEntry.NAME, options.name);
        }
        if (isNewInviter()) {
            Stream<String> peers = Stream.concat(Stream.of(text.peer().toString()), inviters().stream());
            plan.set(LinkEntry.PEERS, peers.limit(MAX_INVITERS).collect(Collectors.joining(",")));
        }
    }

    /** All development networks have one hash, so only the group tells them apart. */
    private void requireSameNetwork(OutsideLinks links) throws IOException {
        Genesis genesis = home.hasGenesis() ? NetworkGenesis.parse(home.genesis()) : DevelopmentGenesis.get();
        boolean isSameGroup = FolderGroup.inUse(home, links).equals(text.group());
        if (!genesis.networkHash().equals(text.network()) || (!isSameGroup && !home.hasGenesis())) {
            throw NetworkGenesis.occupied(home, "another network than that of the join text");
        }
        if (!isSameGroup && isRunning) {
            throw CommandFailure.refused(
                    "already-running", "The running nodes have another peer group. Stop them first: ./rensa down.");
        }
    }

    private List<String> inviters() {
        return home.settings()
                .links()
                .find(LinkEntry.PEERS)
                .map(all -> List.of(all.split(",")))
                .orElse(List.of());
    }

    private boolean isNewInviter() {
        return !inviters().contains(text.peer().toString());
    }

    /** Plans the rest with the peer's answer. A repeated line needs no peer. */
    void askPeer(StartPlan plan, NetworkSettings network) throws IOException {
        if (!isFirst && (!isNewInviter() || isLinked(network))) {
            return;
        }
        terminal.announce("Asking " + text.peer() + " for its network …");
        try (CommandFolders folders = new CommandFolders(terminal)) {
            Path answer = folders.createIn(home.run());
            JsonObject result = fetch(answer, folders, network);
            if (!home.hasMembers()) {
                DurableFiles.readValue(answer.resolve("members.txt")).ifPresent(plan::listMembers);
            }
            if (isFirst) {
                Path genesis = answer.resolve("genesis.json");
                boolean isBuiltIn = DevelopmentGenesis.is(text.network());
                plan.followLab(isBuiltIn || DevelopmentGenesis.isOpenToAll(NetworkGenesis.parse(genesis)));
                result.findText("trustedBlock").ifPresent(plan::trust);
                if (!isBuiltIn) {
                    plan.useGenesis(genesis);
                }
            }
        }
    }

    /** The peer would refuse a second connection with the same key. */
    private boolean isLinked(NetworkSettings network) {
        return FirstNode.ask(network, "/peers").stream()
                .flatMap(view -> view.list("peers", peer -> peer.text("nodeKey")).stream())
                .anyMatch(text.nodeKey().toHex()::equals);
    }

    private JsonObject fetch(Path answer, CommandFolders folders, NetworkSettings network) throws IOException {
        Path keyFile = answer.resolve("node.key");
        own.write(keyFile);
        NodeProgram.Ending ending = new NodeProgram(home, terminal)
                .with(LaunchSettings.KEY_FILE, keyFile)
                .withSettingsOf(ProcessName.FIRST_NODE)
                .quiet()
                .run(List.of("join", text.toString(), answer.toString()), folders);
        if (ending.code().equals("join-refused")) {
            throw refusal(network);
        }
        Optional<String> failure = ending.result().findText("message");
        if (ending.status() != 0 && failure.isPresent()) {
            throw CommandFailure.refused(ending.code(), failure.get());
        }
        return ending.requireDone().result();
    }

    /** The next attempt must come with the key that the member has then added. */
    private CommandFailure refusal(NetworkSettings network) throws IOException {
        if (isFirst) {
            home.hideFromGit(terminal);
            own.write(home.ownKeyFile());
        }
        String name = network.links().find(LinkEntry.NAME).orElseGet(own::name);
        String line = new MemberLine(name, own.key(), network.peerAddress()).toString();
        return CommandFailure.refused(
                        "join-refused",
                        "The node at " + text.peer() + " admits only members. Send this line to its operator:")
                .with("memberLine", line)
                .listing(List.of(line, "The operator runs ./rensa members add with it. Then repeat your command."));
    }
}
