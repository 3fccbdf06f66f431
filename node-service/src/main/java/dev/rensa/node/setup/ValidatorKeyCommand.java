package dev.rensa.node.setup;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.InvalidMemberException;
import dev.rensa.protocol.member.MemberLine;
import dev.rensa.protocol.member.ValidatorKeyText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Creates the key of one organisation's validator, so that no other organisation ever has it. */
@Command(
        name = "validator-key",
        description = "Creates the key of your own validator, for a network of several organisations.",
        sortOptions = false,
        usageHelpAutoWidth = true)
final class ValidatorKeyCommand implements Callable<Integer> {

    private static final String PUBLIC_KEY = "public-key.txt";
    private static final String MEMBER = "member.txt";
    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::");
    private static final int NAME_DIGITS = 8;

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--name", paramLabel = "NAME", description = "your name among the members, such as bank")
    private @Nullable String memberName;

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "where the other members reach your node; without it, your node only dials them")
    private @Nullable String address;

    @Option(
            names = "--directory",
            paramLabel = "FOLDER",
            description = "where the files are written (default: ${DEFAULT-VALUE})")
    private Path directory = Path.of("validator");

    @Option(names = "--pod", paramLabel = "N", description = "the key is for this further pod of your installation")
    private @Nullable Integer pod;

    @Option(
            names = "--secrets",
            paramLabel = "FILE",
            description = "with --pod: the installation's secrets.yaml, to which the key is added")
    private @Nullable Path installation;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "shows this text")
    @SuppressWarnings("UnusedVariable") // Picocli reads it.
    private boolean help;

    @Override
    public Integer call() {
        InstallationSecrets secrets = new InstallationSecrets(1, new SecureRandom());
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        if (pod != null && installation != null) {
            addPod(secrets, new SecretsFile(installation), pod, out);
        } else if (pod != null || installation != null) {
            throw new SetupException("--pod and --secrets need each other.");
        } else {
            createInstallation(secrets, out);
        }
        out.flush();
        return 0;
    }

    /** The public files come last, so that nobody can list a key that was not saved. */
    private void addPod(InstallationSecrets secrets, SecretsFile file, int number, PrintWriter out) {
        OutputFolder folder = new OutputFolder(directory, PUBLIC_KEY, MEMBER);
        PublicKey key = secrets.validators().getFirst();
        Optional<MemberLine> member = memberOf(key);
        file.addPod(number, secrets.podEntries(number));
        writePublicFiles(folder, key, member);

        out.println(
                "Added the key of pod " + number + " to " + file.path() + ". Apply that file before the pod starts.");
        out.println();
        folder.describe().forEach(line -> out.println("  " + line));
    }

    private static void writePublicFiles(OutputFolder folder, PublicKey key, Optional<MemberLine> member) {
        folder.write(PUBLIC_KEY, ValidatorKeyText.of(key) + "\n", "the public key");
        member.ifPresent(line -> folder.write(MEMBER, line + "\n", "your member line, which is public"));
    }

    private void createInstallation(InstallationSecrets secrets, PrintWriter out) {
        OutputFolder folder =
                new OutputFolder(directory, NetworkFolder.SECRETS, NetworkFolder.VALUES, PUBLIC_KEY, MEMBER);
        PublicKey key = secrets.validators().getFirst();
        Optional<MemberLine> member = memberOf(key);
        String name = "key-" + key.toHex().substring(0, NAME_DIGITS);
        folder.writeSecret(
                NetworkFolder.SECRETS,
                secrets.manifests(name),
                "your validator's key and other secrets; give it to nobody");
        folder.write(
                NetworkFolder.VALUES,
                "# Values for the Helm chart. Add the genesis.\nproduction: true\n"
                        + member.map(ValidatorKeyCommand::values).orElse("") + secrets.values(name),
                "values for the chart");
        writePublicFiles(folder, key, member);

        out.println(member.map(line -> "Created the key of the member " + line.name() + ".")
                .orElse("Created a validator's key. The genesis document must list it as " + key.toHex() + "."));
        out.println();
        folder.describe().forEach(line -> out.println("  " + line));
        out.println();
        if (member.isPresent()) {
            out.println(
                    "Send this line to the founder who runs ./rensa genesis --member. If the network already runs,");
            out.println("send it to its members, for ./rensa members add:");
            out.println(member.get());
        } else {
            out.println("Send this public key to the organisation that runs ./rensa genesis --validator-key:");
            out.println("  " + ValidatorKeyText.of(key));
        }
    }

    private Optional<MemberLine> memberOf(PublicKey key) {
        if (memberName == null && address != null) {
            throw new SetupException("--address needs --name.");
        }
        try {
            Optional<Endpoint> endpoint = Optional.ofNullable(address).map(MemberLine::parseAddress);
            if (endpoint.filter(it -> WILDCARDS.contains(it.host())).isPresent()) {
                throw new SetupException("--address must be one that other members can dial, not " + address + ".");
            }
            return Optional.ofNullable(memberName).map(name -> new MemberLine(name, key, endpoint));
        } catch (InvalidMemberException e) {
            throw new SetupException(e.getMessage());
        }
    }

    private static String values(MemberLine member) {
        return "members:\n  name: \"" + member.name() + "\"\n"
                + member.address().map(it -> "  address: \"" + it + "\"\n").orElse("");
    }
}
