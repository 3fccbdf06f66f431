package dev.rensa.node.setup;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.ValidatorKeyText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Creates the key of one organisation's validator, so that no other organisation ever has it. */
@Command(
        name = "validator-key",
        description = "Creates the key of your own validator, for a network that several organisations found.",
        sortOptions = false,
        usageHelpAutoWidth = true)
final class ValidatorKeyCommand implements Callable<Integer> {

    private static final String PUBLIC_KEY = "public-key.txt";
    private static final int NAME_DIGITS = 8;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--directory", description = "where the files are written (default: ${DEFAULT-VALUE})")
    private Path directory = Path.of("validator");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "shows this text")
    @SuppressWarnings("UnusedVariable") // Picocli reads it.
    private boolean help;

    @Override
    public Integer call() {
        OutputFolder folder = new OutputFolder(directory, NetworkFolder.SECRETS, NetworkFolder.VALUES, PUBLIC_KEY);
        InstallationSecrets secrets = new InstallationSecrets(1, new SecureRandom());
        PublicKey key = secrets.validators().getFirst();
        String name = "key-" + key.toHex().substring(0, NAME_DIGITS);
        folder.writeSecret(
                NetworkFolder.SECRETS,
                secrets.manifests(name),
                "your validator's key and other secrets, for Kubernetes; give it to nobody");
        folder.write(
                NetworkFolder.VALUES,
                "# Values for the Helm chart. Add the genesis.\nproduction: true\n" + secrets.values(name),
                "values for the chart");
        folder.write(PUBLIC_KEY, ValidatorKeyText.of(key) + "\n", "the public key");

        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        out.println("Created a validator's key. The genesis document must list it as " + key.toHex() + ".");
        out.println();
        folder.describe().forEach(line -> out.println("  " + line));
        out.println();
        out.println("Send this public key to the organisation that runs ./rensa genesis --validator-key:");
        out.println("  " + ValidatorKeyText.of(key));
        out.flush();
        return 0;
    }
}
