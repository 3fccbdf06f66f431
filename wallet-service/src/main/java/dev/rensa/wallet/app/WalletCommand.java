package dev.rensa.wallet.app;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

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
        if (arguments.size() < 2
                || arguments.get(1).isEmpty()
                || arguments.get(1).startsWith("--")) {
            throw new IllegalArgumentException("The folder must follow the command.");
        }
        Map<String, String> options = options(
                arguments.subList(2, arguments.size()),
                restores ? Set.of(PASSPHRASE_FILE) : Set.of(PASSPHRASE_FILE, KEEP));
        String passphraseFile = options.get(PASSPHRASE_FILE);
        if (passphraseFile == null) {
            throw new IllegalArgumentException(PASSPHRASE_FILE + " is missing.");
        }
        String keep = options.get(KEEP);
        if (keep != null && !keep.matches("[1-9]\\d{0,8}")) {
            throw new IllegalArgumentException(KEEP + " must be a number from 1.");
        }
        return new WalletCommand(
                restores,
                Path.of(arguments.get(1)),
                Path.of(passphraseFile),
                keep == null ? Integer.MAX_VALUE : Integer.parseInt(keep));
    }

    private static Map<String, String> options(List<String> words, Set<String> known) {
        Map<String, String> options = new HashMap<>();
        for (int i = 0; i < words.size(); i += 2) {
            String option = words.get(i);
            if (!known.contains(option)) {
                throw new IllegalArgumentException("This command has no option '" + option + "'.");
            }
            if (i + 1 == words.size() || options.put(option, words.get(i + 1)) != null) {
                throw new IllegalArgumentException(option + " needs one value.");
            }
        }
        return options;
    }
}
