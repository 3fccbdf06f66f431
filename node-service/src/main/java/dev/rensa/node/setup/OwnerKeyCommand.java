package dev.rensa.node.setup;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Creates the account that will own the coins. No wallet can do that, because a wallet needs the network first. */
@Command(
        name = "owner-key",
        description = "Creates an account for genesis --owner, without a running wallet.",
        sortOptions = false,
        usageHelpAutoWidth = true)
final class OwnerKeyCommand implements Callable<Integer> {

    private static final String ADDRESS = "address.txt";
    private static final int WORD_COUNT = 24;

    /** The network's own prefix is not chosen yet. */
    private static final String PREFIX = "owner";

    @Spec
    private @Nullable CommandSpec spec;

    @Option(
            names = "--directory",
            paramLabel = "FOLDER",
            description = "where the files are written (default: ${DEFAULT-VALUE})")
    private Path directory = Path.of("owner");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "shows this text")
    @SuppressWarnings("UnusedVariable") // Picocli reads it.
    private boolean help;

    static Mnemonic newWords() {
        return Mnemonic.generate(new SecureRandom(), WORD_COUNT);
    }

    /** The first account of a wallet that has imported the words. */
    static PublicKey accountOf(Mnemonic words) {
        byte[] seed = words.toSeed("");
        try (PrivateKey key = AccountPath.derive(seed, 0)) {
            return key.publicKey();
        } finally {
            Arrays.fill(seed, (byte) 0);
        }
    }

    @Override
    public Integer call() {
        OutputFolder folder = new OutputFolder(directory, NetworkFolder.WORDS, ADDRESS);
        Mnemonic words = newWords();
        Address address = new Address(PREFIX, accountOf(words));
        folder.writeSecret(
                NetworkFolder.WORDS,
                words.words() + "\n",
                "recovery words of the account; import them in your wallet when it runs, then store the file offline");
        folder.write(ADDRESS, address + "\n", "the address");

        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.println("Created an account. In a network, its address has another prefix and six other last characters.");
        out.println();
        folder.describe().forEach(line -> out.println("  " + line));
        out.println();
        out.println("Send this address to the organisation that runs ./rensa genesis --owner:");
        out.println(address);
        out.flush();
        return 0;
    }
}
