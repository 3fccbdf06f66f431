package dev.rensa.cli.local;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.client.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs commands of the node's program, which alone can create a genesis, and read stores and backups. */
public final class NodeProgram {

    /** These commands write a result for programs. */
    private static final Set<String> WITH_RESULT = Set.of("backup", "restore", "join");

    private final NetworkHome home;
    private final Terminal terminal;
    private final Map<String, Object> settings = new LinkedHashMap<>();
    private @Nullable ProcessName node;
    private @Nullable Path directory;
    private Path workplace;
    private boolean isQuiet;

    public NodeProgram(NetworkHome home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
        // The system's temporary folder may forbid the native libraries that the program unpacks.
        this.workplace = Stream.of(home.run(), home.folder())
                .filter(Files::isWritable)
                .findFirst()
                .orElse(systemTemporary(terminal));
    }

    /**
     * How a command has ended.
     *
     * @param unshown the lines that it has written, unless the user has seen them
     */
    public record Ending(int status, JsonObject result, List<String> unshown) {

        public String code() {
            return result.findText("code").orElse("failed");
        }

        /** Fails with the command's own status and reason. */
        public Ending requireDone() {
            try {
                ChildProgram.requireDone(status, code());
            } catch (CommandFailure failure) {
                throw failure.listing(unshown);
            }
            return this;
        }
    }

    /** Works on the data of a node of the network, which must be stopped. */
    public NodeProgram onStopped(String word) throws IOException {
        ProcessName name = home.settings().named(word);
        if (!name.isNode()) {
            throw CommandFailure.usage(name + " is not a node.");
        }
        if (RunningProcess.find(home, name).isPresent()) {
            throw CommandFailure.refused(
                    "already-running",
                    name + " is running. Stop it first: ./rensa down, or ./rensa kill " + name + ".");
        }
        try (var _ = HomeAccess.lock(home, terminal)) {
            ChainSwap.recover(home, terminal);
        }
        return on(name, home.run());
    }

    /** Works on the data of a node. Temporary files go below the given folder. */
    public NodeProgram on(ProcessName name, Path temporaryFiles) {
        node = name;
        workplace = temporaryFiles;
        return this;
    }

    /** Uses the user's settings of a node, such as its certificate for peers, but not its data. */
    public NodeProgram withSettingsOf(ProcessName name) {
        directory = Files.isDirectory(home.data(name)) ? home.data(name) : workplace;
        return this;
    }

    /** Demands this network of a backup. */
    public NodeProgram withGenesis(Path file) {
        return with(LaunchSettings.GENESIS_FILE, file);
    }

    /** Uses the key that {@code up} has written, if all URLs name the folder's nodes and the user has set no key. */
    public void withAdminKeyOf(List<String> urls) throws IOException {
        if (urls.stream().allMatch(url -> AdminKeys.fileForNode(url, home).isPresent())
                && !new UserSettings(home.environment(), Path.of("")).hasNodeKey()) {
            with(LaunchSettings.NODE_KEY_FILE, home.nodesKeyFile());
        }
    }

    public NodeProgram with(String setting, Object value) {
        settings.put(setting, value);
        return this;
    }

    /** Keeps the output for the caller. */
    public NodeProgram quiet() {
        isQuiet = true;
        return this;
    }

    /** Runs a command for the user, and ends as it does. */
    public void carryOut(List<String> arguments) throws IOException {
        Ending ending = run(arguments).requireDone();
        terminal.result(ending.result().with("details", ending.unshown()));
    }

    public Ending run(List<String> arguments) throws IOException {
        try (CommandFolders folders = new CommandFolders(terminal)) {
            return run(arguments, folders);
        }
    }

    /** A signal that ends the program also deletes the folders that the caller has created. */
    public Ending run(List<String> arguments, CommandFolders folders) throws IOException {
        Path temporary = folders.createIn(workplace);
        Path result = temporary.resolve("result.json");
        Path output = temporary.resolve("output");
        List<String> command = new ArrayList<>(command(temporary, folders, arguments));
        command.addAll(arguments);
        boolean isRead = isQuiet || terminal.wantsJson();
        if (isRead && WITH_RESULT.contains(arguments.getFirst())) {
            command.add("--result=" + result);
        }
        ProcessBuilder builder =
                isRead ? ServiceCommand.logging(command, output) : new ProcessBuilder(command).inheritIO();
        if (node != null) {
            builder.directory(Files.createDirectories(home.data(node)).toFile());
        } else if (directory != null) {
            builder.directory(directory.toFile());
        }
        int status;
        try (var _ = isRead ? terminal.progress("Running the node's command " + arguments.getFirst()) : null) {
            status = ChildProgram.run(ServiceEnvironment.apply(home.environment(), builder), folders::close);
        }
        return new Ending(
                status,
                DurableFiles.readValue(result).map(JsonObject::parse).orElse(JsonObject.EMPTY),
                LogTail.of(output).lines());
    }

    /** The check of a backup builds a whole store, which must not fill the disk of running nodes. */
    private List<String> command(Path temporary, CommandFolders folders, List<String> arguments) throws IOException {
        boolean needsStore = arguments.getFirst().equals("verify");
        LaunchSettings all = node != null
                ? LaunchSettings.onData(node, home, temporary)
                : new LaunchSettings("the command", new UserSettings(home.environment(), Path.of("")))
                        .propose(LaunchSettings.TEMPORARY_FOLDER, temporary)
                        .propose(
                                ServiceKind.NODE.dataSetting(),
                                needsStore ? folders.createIn(systemTemporary(terminal)) : temporary);
        home.trustedBlock().ifPresent(block -> all.propose(LaunchSettings.TRUSTED_BLOCK, block));
        settings.forEach(all::set);
        // A command reports a full heap itself, with its usual status.
        ServiceCommand command = new ServiceCommand(ServiceKind.NODE, all.toMap(), home.environment())
                .with(List.of("-XX:-ExitOnOutOfMemoryError"));
        if (arguments.contains("--for-tests")) {
            command.withQuickStart();
        }
        return (node == null ? command.withoutHeapLimit() : command).ofJar(home.root());
    }

    private static Path systemTemporary(Terminal terminal) {
        return Path.of(terminal.variable("TMPDIR").orElse(System.getProperty(LaunchSettings.TEMPORARY_FOLDER)));
    }
}
