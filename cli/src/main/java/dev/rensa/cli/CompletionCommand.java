package dev.rensa.cli;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.Terminal;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** Writes the script for the completion of commands. */
final class CompletionCommand {

    private CompletionCommand() {}

    @Command(
            name = "completion",
            description = {
                "Write the script that completes commands in bash and zsh.",
                "Save it, and read it with `source` in the profile of your shell."
            },
            footer = "completion > ~/.rensa-completion")
    static void completion(@Mixin Terminal terminal) {
        CommandLine root = new CommandCatalog(new WalletSession(terminal)).load("");
        // ./rensa has further commands, which it carries out itself.
        terminal.variable("RENSA_SCRIPT_COMMANDS").stream()
                .flatMap(names -> Stream.of(names.split(" ")))
                .forEach(name -> root.addSubcommand(name, CommandSpec.create()));
        terminal.out().print(AutoComplete.bash("rensa", root));
    }
}
