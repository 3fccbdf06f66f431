package dev.rensa.cli;

import dev.rensa.cli.session.Explainer;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.Typos;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.transport.ServiceRoute;
import java.io.BufferedOutputStream;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The command line. {@code ./rensa} calls it, and docs/build/cli.md describes it. */
public final class RensaCli {

    private static final Set<String> FLAGS = Set.of("--json", "--yes");
    private static final Set<String> ADDRESSES = Set.of("--wallet-url", "--node-url");
    private static final Set<String> HELP = Set.of("-h", "--help");

    /** What a pipe of Linux takes without a reader. */
    private static final int BUFFER_BYTES = 65_536;

    private final Terminal terminal;
    private final WalletSession session;
    private final BooleanSupplier writesToPipe;

    RensaCli(Terminal terminal) {
        this(terminal, () -> false);
    }

    RensaCli(Terminal terminal, BooleanSupplier writesToPipe) {
        this.writesToPipe = writesToPipe;
        this.terminal = terminal;
        this.session = new WalletSession(terminal);
    }

    @SuppressWarnings("SystemConsoleNull") // Since Java 25 it is null again without a terminal.
    public static void main(String[] arguments) {
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
        ServiceRoute.prepareJdk();
        Console console = System.console();
        boolean watched = console != null && console.isTerminal();
        Terminal terminal = new Terminal(
                System.in,
                // One write at the end lets `| head` stop reading without a failure.
                utf8(FileDescriptor.out, watched),
                utf8(FileDescriptor.err, true),
                System.getenv(),
                watched);
        // An orderly exit would wait a third of a second for the HTTP client's thread.
        Runtime.getRuntime().halt(new RensaCli(terminal, EarlyReader::isOutputAPipe).run(List.of(arguments)));
    }

    /** Runs one command, and returns its exit status. */
    int run(List<String> arguments) {
        List<String> words = commandFirst(arguments);
        try {
            ParseResult command = execute(words);
            if (terminal.hasLostOutput() && !(EarlyReader.onlyReads(command) && writesToPipe.getAsBoolean())) {
                terminal.requireWritten();
            }
            return ExitStatus.DONE.number();
        } catch (RuntimeException e) {
            if (arguments.contains("--json")) {
                terminal.expectJson();
            }
            CommandFailure failure = explain(e);
            terminal.report(failure);
            return failure.status().number();
        }
    }

    private CommandFailure explain(RuntimeException thrown) {
        return switch (cause(thrown)) {
            case ParameterException wrong -> misused(wrong);
            case IOException failed ->
                CommandFailure.refused(
                        "unusable-file",
                        (failed instanceof FileSystemException named ? named.getFile() : "A file") + " cannot be used: "
                                + UserFiles.reason(failed) + ". Remove the cause, and repeat the command.");
            case Throwable other -> new Explainer(session).explain(other);
        };
    }

    private ParseResult execute(List<String> words) {
        if (words.stream().anyMatch(word -> word.indexOf('\uFFFD') >= 0)) {
            throw CommandFailure.usage("An argument has characters that this locale cannot read. Set LC_ALL=C.UTF-8.");
        }
        CommandLine root = new CommandCatalog(session).load(words.getFirst());
        root.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8));
        CommandLine command = root.getSubcommands().get(words.getFirst());
        boolean isBare = words.size() == 1 || (words.get(1).startsWith("-") && !HELP.contains(words.get(1)));
        if (command != null && isBare && !command.getSubcommands().isEmpty()) {
            if (CommandCatalog.isOfLauncher(words.getFirst(), terminal)) {
                throw CommandFailure.usage(words.getFirst() + " needs one of these commands: "
                        + String.join(", ", command.getSubcommands().keySet()) + ".");
            }
            words.add(1, command.getSubcommands().containsKey("list") ? "list" : "--help");
        }
        ParseResult parsed = root.parseArgs(words.toArray(String[]::new));
        new CommandLine.RunLast().execute(parsed);
        return parsed;
    }

    /** Lets common options stand before the command, and turns {@code help pay} into {@code pay --help}. */
    private static List<String> commandFirst(List<String> arguments) {
        int leading = 0;
        while (leading < arguments.size()) {
            String word = arguments.get(leading);
            if (!FLAGS.contains(word) && !ADDRESSES.contains(word.replaceFirst("=.*", ""))) {
                break;
            }
            leading += ADDRESSES.contains(word) ? 2 : 1;
        }
        if (leading >= arguments.size()) {
            return new ArrayList<>(List.of("--help"));
        }
        List<String> words = new ArrayList<>(arguments);
        Collections.rotate(words, -leading);
        // A wrapper may add its own.
        while (Collections.frequency(words, "--yes") > 1) {
            words.remove("--yes");
        }
        if (words.getFirst().equals("help")) {
            words.removeFirst();
            words.add("--help");
        }
        return words;
    }

    private CommandFailure misused(ParameterException wrong) {
        if (wrong.getCause() instanceof CommandFailure failure) {
            return failure.isUsage() && wrong.getArgSpec() instanceof OptionSpec option
                    ? CommandFailure.usage(option.longestName() + ": " + failure.getMessage())
                    : failure;
        }
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        String what = String.valueOf(wrong.getMessage()).replaceFirst("^Error: ", "");
        String suggestion = "";
        if (wrong instanceof UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            // What follows an unknown option may be a secret.
            String word = unmatched.getUnmatched().getFirst().replaceFirst("=.*", "");
            if (word.startsWith("-")) {
                what = "there is no option '" + word + "'";
            } else if (command.subcommands().isEmpty()) {
                what = "there is no place for '" + word + "'"
                        + (takesText(command) ? "; put text with spaces in quotes" : "");
            } else {
                what = "there is no command '" + word + "'";
            }
            suggestion = Typos.meant(word, namesIn(command))
                    .map(name -> " Did you mean `" + name + "`?")
                    .orElse("");
            if (word.matches("--(api-|admin-)?key")) {
                what += "; keys come from RENSA_API_KEY and RENSA_ADMIN_KEY";
            }
        }
        return CommandFailure.usage(
                Display.sentence(what) + suggestion + " See `" + command.qualifiedName() + " --help`.");
    }

    /** The commands and long options that may follow a command. */
    private Stream<String> namesIn(CommandSpec command) {
        Stream<String> ofScript =
                terminal.variable("RENSA_SCRIPT_COMMANDS").filter(_ -> command.parent() == null).stream()
                        .flatMap(names -> Stream.of(names.split(" ")));
        return Stream.concat(
                Stream.concat(command.subcommands().keySet().stream(), ofScript),
                command.options().stream().map(OptionSpec::longestName));
    }

    private static boolean takesText(CommandSpec command) {
        return command.args().stream().anyMatch(argument -> argument.arity().max() > 0);
    }

    private static Throwable cause(RuntimeException thrown) {
        return thrown instanceof CommandLine.ExecutionException
                ? Objects.requireNonNullElse(thrown.getCause(), thrown)
                : thrown;
    }

    private static PrintStream utf8(FileDescriptor stream, boolean atOnce) {
        return new PrintStream(
                new BufferedOutputStream(new FileOutputStream(stream), BUFFER_BYTES), atOnce, StandardCharsets.UTF_8);
    }
}
