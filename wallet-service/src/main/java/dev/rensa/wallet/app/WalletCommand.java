package dev.rensa.wallet.app;

import dev.rensa.wallet.backup.BackupSeries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * The arguments of a command.
 *
 * @param keep the number of backups that remain in the folder
 */
record WalletCommand(boolean restores, Path place, Path passphraseFile, int keep) {

    static final String USAGE = """
        Usage:

          backup FOLDER --passphrase-file FILE [--keep N]
                    Adds a backup to the folder, also while the wallet runs. --keep deletes all but the N newest.
          restore FILE|FOLDER --passphrase-file FILE
                    Restores a backup, or the newest of a folder, into an empty wallet that is stopped.
                    A folder with downloaded or renamed backups is refused.

        The wallet's settings apply. Without a command the wallet is started.
        """;

    private static final String PASSPHRASE_FILE = "--passphrase-file";
    private static final String KEEP = "--keep";

    /**
     * Reads the arguments.
     *
     * @throws IllegalArgumentException with a sentence for the user
     */
    static WalletCommand of(List<String> arguments) {
        String name = arguments.getFirst();
        boolean restores = name.equals("restore");
        if (!restores && !name.equals("backup")) {
            throw new IllegalArgumentException("There is no command '" + name + "'.");
        }
        ParseResult given;
        try {
            given = syntax(restores).parseArgs(arguments.stream().skip(1).toArray(String[]::new));
        } catch (ParameterException e) {
            throw new IllegalArgumentException(e.getMessage() + ".", e);
        }
        String place = given.matchedPositionalValue(0, "");
        if (place.isEmpty()) {
            throw new IllegalArgumentException("The name of the folder is empty.");
        }
        int keep = given.matchedOptionValue(KEEP, Integer.MAX_VALUE);
        if (keep < 1) {
            throw new IllegalArgumentException(KEEP + " must be a number from 1.");
        }
        return new WalletCommand(
                restores, Path.of(place), Path.of(given.matchedOptionValue(PASSPHRASE_FILE, "")), keep);
    }

    /** Why the folder of a restore has no certain newest backup. It lists the files, because a Job's volume is hard to see. */
    Optional<String> ambiguity() throws IOException {
        if (!restores || !Files.isDirectory(place)) {
            return Optional.empty();
        }
        BackupSeries series = new BackupSeries(place);
        List<Path> others = series.others();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "Nothing was restored. " + place + " has downloaded or renamed backups, which may be the newest"
                        + " or of another wallet: "
                        + others.stream().map(WalletCommand::name).collect(Collectors.joining(", ")) + "."
                        + series.newest()
                                .map(file -> " Its newest scheduled backup is " + name(file) + ".")
                                .orElse("")
                        + " Name the file instead of its folder; on Kubernetes with ./rensa job wallet-restore --file NAME.");
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    private static CommandLine syntax(boolean restores) {
        CommandSpec command = CommandSpec.create()
                .addPositional(PositionalParamSpec.builder()
                        .index("0")
                        .paramLabel("FOLDER")
                        .required(true)
                        .build())
                .addOption(OptionSpec.builder(PASSPHRASE_FILE)
                        .type(String.class)
                        .paramLabel("FILE")
                        .required(true)
                        .build());
        if (!restores) {
            command.addOption(
                    OptionSpec.builder(KEEP).type(int.class).paramLabel("N").build());
        }
        return new CommandLine(command).setExpandAtFiles(false);
    }
}
