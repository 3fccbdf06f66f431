package dev.rensa.cli;

import dev.rensa.cli.command.ApprovalCommands;
import dev.rensa.cli.command.AssetCommands;
import dev.rensa.cli.command.BalanceCommand;
import dev.rensa.cli.command.CardCommands;
import dev.rensa.cli.command.ClockCommand;
import dev.rensa.cli.command.ContactCommands;
import dev.rensa.cli.command.GuardianCommands;
import dev.rensa.cli.command.HistoryCommand;
import dev.rensa.cli.command.HoldCommands;
import dev.rensa.cli.command.IssuerCommands;
import dev.rensa.cli.command.JointCommands;
import dev.rensa.cli.command.KeyCommands;
import dev.rensa.cli.command.LedgerCommands;
import dev.rensa.cli.command.MoveInCommand;
import dev.rensa.cli.command.NetworkCommands;
import dev.rensa.cli.command.PayCommands;
import dev.rensa.cli.command.PaymentCommands;
import dev.rensa.cli.command.PayoutCommand;
import dev.rensa.cli.command.Proposing;
import dev.rensa.cli.command.ReceiptCommands;
import dev.rensa.cli.command.SigningCommands;
import dev.rensa.cli.command.StatementCommand;
import dev.rensa.cli.command.StatusCommand;
import dev.rensa.cli.command.StoppedNodeCommands;
import dev.rensa.cli.command.TillCommands;
import dev.rensa.cli.command.TreasuryCommands;
import dev.rensa.cli.command.ValidatorCommands;
import dev.rensa.cli.command.WalletCommands;
import dev.rensa.cli.member.MemberCommands;
import dev.rensa.cli.session.ArgumentTypes;
import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.session.Sending;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** All commands, and the form of their help. */
final class CommandCatalog {

    private static final int HELP_WIDTH = 100;
    private static final int OPTION_WIDTH = 28;

    /** A class with subcommands is a group. In any other, each annotated method is a command. */
    private static final List<Class<?>> SOURCES = List.of(
            WalletCommands.class,
            PayCommands.class,
            PayoutCommand.class,
            HoldCommands.class,
            MoveInCommand.class,
            BalanceCommand.class,
            HistoryCommand.class,
            StatementCommand.class,
            PaymentCommands.class,
            ReceiptCommands.class,
            AssetCommands.class,
            IssuerCommands.class,
            CardCommands.class,
            TillCommands.class,
            GuardianCommands.class,
            TreasuryCommands.class,
            SigningCommands.class,
            JointCommands.class,
            ContactCommands.class,
            KeyCommands.class,
            ApprovalCommands.class,
            ValidatorCommands.class,
            MemberCommands.class,
            ClockCommand.class,
            StatusCommand.class,
            CompletionCommand.class);

    /** These need the programs of the services, which a copy of the command line lacks. */
    private static final List<Class<?>> LAUNCHER_SOURCES =
            List.of(NetworkCommands.class, LedgerCommands.class, StoppedNodeCommands.class);

    private final Terminal terminal;
    private final CommandLine.IFactory factory;

    CommandCatalog(WalletSession session) {
        this.terminal = session.terminal();
        NodeSession nodes = new NodeSession(terminal);
        Map<Class<?>, Object> shared = Map.of(
                Terminal.class,
                terminal,
                WalletSession.class,
                session,
                Sending.class,
                new Sending(session),
                NodeSession.class,
                nodes,
                Proposing.class,
                new Proposing(nodes));
        this.factory = new CommandLine.IFactory() {
            @Override
            public <K> K create(Class<K> type) throws Exception {
                return shared.containsKey(type)
                        ? type.cast(shared.get(type))
                        : CommandLine.defaultFactory().create(type);
            }
        };
    }

    /** The program with only this command, because reading all takes long. Any other word gives all commands. */
    CommandLine load(String word) {
        Map<String, Object> commands = commands(terminal.script().isPresent() ? LAUNCHER_SOURCES : List.of());
        if (!commands.containsKey(word)) {
            commands.putAll(commands(SOURCES));
        }
        CommandLine root = new CommandLine(describe(CommandSpec.create().name(terminal.program())), factory);
        commands.forEach((name, command) -> {
            if (name.equals(word) || !commands.containsKey(word)) {
                root.addSubcommand(name, new CommandLine(command, factory));
            }
        });
        polish(root);
        ArgumentTypes.register(root);
        // A script may append an option of up to its defaults.
        root.setOverwrittenOptionsAllowed(word.equals("up"));
        // A memo may begin with @.
        return root.setExpandAtFiles(false);
    }

    /** Whether {@code ./rensa} takes this word for a command about the network on this machine, or for no command. */
    static boolean isOfLauncher(String word, Terminal terminal) {
        return terminal.script().isPresent() && !commands(SOURCES).containsKey(word);
    }

    private static Map<String, Object> commands(List<Class<?>> sources) {
        Map<String, Object> commands = new LinkedHashMap<>();
        for (Class<?> source : sources) {
            Command group = source.getAnnotation(Command.class);
            if (group != null && group.addMethodSubcommands()) {
                commands.put(group.name(), source);
            } else {
                for (Method method : CommandLine.getCommandMethods(source, null)) {
                    commands.put(method.getAnnotation(Command.class).name(), method);
                }
            }
        }
        return commands;
    }

    private CommandSpec describe(CommandSpec root) {
        Map<String, String> statuses = new LinkedHashMap<>();
        for (ExitStatus status : ExitStatus.values()) {
            statuses.put(Integer.toString(status.number()), status.meaning());
        }
        root.usageMessage()
                .description("Pays, issues points and reads the books of a Rensa wallet service."
                        + " RENSA_WALLET_URL names the service,"
                        + " and RENSA_API_KEY holds the key. Every command has --help and --json.")
                .footer("wallet create hanako", "pay 1.5 --from cafe --to hanako", "completion > ~/.rensa-completion")
                .exitCodeListHeading("%nExit statuses:%n")
                .exitCodeList(statuses);
        return root;
    }

    /** The footer of a command holds its examples, without the program's name. */
    private void polish(CommandLine line) {
        CommandSpec spec = line.getCommandSpec();
        if (spec.findOption("--help") == null) {
            spec.addOption(OptionSpec.builder("-h", "--help")
                    .usageHelp(true)
                    .description("show this text")
                    .build());
        }
        String[] examples = Stream.of(spec.usageMessage().footer())
                .map(example -> "  " + terminal.program() + " " + example)
                .toArray(String[]::new);
        spec.usageMessage()
                .width(HELP_WIDTH)
                .longOptionsMaxWidth(OPTION_WIDTH)
                .sortOptions(false)
                .sortSynopsis(false)
                .abbreviateSynopsis(true)
                .parameterListHeading("%n")
                .commandListHeading("%nCommands:%n")
                .footerHeading(examples.length == 0 ? "" : "%nExamples:%n")
                .footer(examples);
        line.getSubcommands().values().stream().distinct().forEach(this::polish);
    }
}
