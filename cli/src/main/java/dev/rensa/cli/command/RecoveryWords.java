package dev.rensa.cli.command;

import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.InvalidMnemonicException;
import dev.rensa.protocol.mnemonic.Mnemonic;
import fr.acinq.secp256k1.Secp256k1;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;

/** The keys that the command line itself derives from a file of recovery words. The caller destroys each key. */
enum RecoveryWords {
    GUARDIAN,
    SIGNER;

    private static final int WORDS = 24;

    /** Makes new words, and returns their key when they are in a new file. */
    PrivateKey create(Path file, Terminal terminal) {
        requireNativeLibrary();
        try (Mnemonic mnemonic = Mnemonic.generate(new SecureRandom(), WORDS)) {
            UserFiles.createSecret(file);
            UserFiles.write(file, (mnemonic.words() + "\n").getBytes(StandardCharsets.UTF_8));
            return keyOf(mnemonic, terminal);
        }
    }

    PrivateKey read(Path file, Terminal terminal) {
        String words = UserFiles.readText(file, Mnemonic.MAX_TEXT_LENGTH, terminal);
        try (Mnemonic mnemonic = Mnemonic.parse(words.strip())) {
            requireNativeLibrary();
            return keyOf(mnemonic, terminal);
        } catch (InvalidMnemonicException e) {
            throw new CommandFailure(
                    ExitStatus.USAGE, "invalid-mnemonic", Display.sentence(String.valueOf(e.getMessage())));
        }
    }

    private PrivateKey keyOf(Mnemonic mnemonic, Terminal terminal) {
        byte[] seed =
                mnemonic.toSeed(terminal.variable("RENSA_WORDS_PASSPHRASE").orElse(""));
        try {
            return switch (this) {
                case GUARDIAN -> AccountPath.derive(seed, 0);
                case SIGNER -> AccountPath.deriveSigner(seed);
            };
        } finally {
            Arrays.fill(seed, (byte) 0);
        }
    }

    private static void requireNativeLibrary() {
        try {
            var _ = Secp256k1.get();
        } catch (IllegalStateException | LinkageError e) {
            throw new CommandFailure(
                    ExitStatus.USAGE,
                    "no-native-library",
                    "This command needs the native library secp256k1, which this copy cannot load on "
                            + System.getProperty("os.name") + " (" + System.getProperty("os.arch")
                            + "). If the temporary folder " + System.getProperty("java.io.tmpdir")
                            + " is mounted with noexec or is read-only, name another one with"
                            + " JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=FOLDER. Otherwise build the command line on this"
                            + " machine, or run it where it was built.");
        }
    }
}
