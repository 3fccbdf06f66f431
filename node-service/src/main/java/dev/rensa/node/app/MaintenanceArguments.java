package dev.rensa.node.app;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of one maintenance command. Its annotation lets picocli read the nested classes in native programs. */
@Command
abstract sealed class MaintenanceArguments {

    /** The arguments of the command with this name, still unread. */
    static Optional<MaintenanceArguments> of(String command) {
        return switch (command) {
            case "verify" -> Optional.of(new Verify());
            case "export" -> Optional.of(new Export());
            case "import" -> Optional.of(new Import());
            case "backup" -> Optional.of(new Backup());
            case "restore" -> Optional.of(new Restore());
            case "join" -> Optional.of(new Join());
            case "help" -> Optional.of(new Help());
            default -> Optional.empty();
        };
    }

    /** Reads the words after the command's name, and returns their first mistake. */
    Optional<String> read(List<String> words) {
        CommandLine line = new CommandLine(this).setExpandAtFiles(false);
        // A --result behind the mistake must still be read.
        line.getCommandSpec().parser().collectErrors(true);
        return line.parseArgs(words.toArray(String[]::new)).errors().stream()
                .map(mistake -> mistake.getMessage() + ".")
                .findFirst()
                .or(this::conflict);
    }

    /** Names options that do not fit together. */
    Optional<String> conflict() {
        return Optional.empty();
    }

    /** A command that can write its result for programs. */
    abstract static sealed class Reported extends MaintenanceArguments {
        @Option(names = "--result", paramLabel = "FILE")
        @Nullable
        Path resultFile;
    }

    static final class Backup extends Reported {
        @Parameters(paramLabel = "FOLDER")
        Path folder = Path.of("");

        @Option(names = "--from", paramLabel = "URL[,URL]")
        @Nullable
        String urls;

        @Option(names = "--hold")
        boolean holds;

        @Override
        Optional<String> conflict() {
            return holds && urls == null ? Optional.of("--hold needs --from.") : Optional.empty();
        }
    }

    static final class Restore extends Reported {
        @Parameters(paramLabel = "FOLDER")
        Path folder = Path.of("");

        @Option(names = "--all")
        boolean all;

        @Option(names = "--newest-state")
        boolean newestState;

        @Option(names = "--to")
        @Nullable
        String agreed;

        @Override
        Optional<String> conflict() {
            return all && newestState ? Optional.of("Give either --all or --newest-state.") : Optional.empty();
        }
    }

    static final class Join extends Reported {
        @Parameters(index = "0", paramLabel = "TEXT")
        String text = "";

        @Parameters(index = "1", paramLabel = "FOLDER")
        Path folder = Path.of("");
    }

    static final class Verify extends MaintenanceArguments {
        @Parameters(arity = "0..1", paramLabel = "FOLDER")
        @Nullable
        Path folder;

        @Option(names = "--signatures")
        boolean signatures;

        @Override
        Optional<String> conflict() {
            return signatures && folder != null
                    ? Optional.of("The signatures of a backup are always checked, so omit --signatures.")
                    : Optional.empty();
        }
    }

    static final class Export extends MaintenanceArguments {
        @Parameters(paramLabel = "FILE")
        Path file = Path.of("");
    }

    static final class Import extends MaintenanceArguments {
        @Parameters(paramLabel = "FILE")
        Path file = Path.of("");
    }

    static final class Help extends MaintenanceArguments {}
}
