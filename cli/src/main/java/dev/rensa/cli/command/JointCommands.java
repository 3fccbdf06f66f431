package dev.rensa.cli.command;

import dev.rensa.cli.session.NodeSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.joint.JointAccount;
import dev.rensa.client.joint.JointPolicy;
import dev.rensa.client.joint.Proposal;
import dev.rensa.client.joint.Signer;
import dev.rensa.client.json.JsonObject;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.joint.Ecdsa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The ceremony of a joint account. The library has its rules, and these commands add files and recovery words. */
@Command(
        name = "joint",
        description = "Use an account that needs several signers. See docs/build/joint-accounts.md.",
        subcommands = ProposeCommands.class)
public final class JointCommands {

    private static final String WORDS =
            "your recovery words; - is standard input. Their passphrase is RENSA_WORDS_PASSPHRASE";
    private static final int MAX_OUTSIDE_BYTES = 65_536;
    private static final int DIGEST_BYTES = 32;
    private static final Duration SHARE_PATIENCE = Duration.ofMinutes(1);

    private JointCommands() {}

    @Command(
            name = "key",
            description = {"Write your signer line, which is public.", "It needs no network."},
            footer = {
                "joint key --name bank --save-words signer-words.txt",
                "joint key --name hotel --public-key public.pem"
            })
    static void key(
            @Option(names = "--name", required = true, paramLabel = "NAME", description = "such as bank") String name,
            @Option(
                            names = "--save-words",
                            paramLabel = "FILE",
                            description = "write new recovery words to this new file")
                    @Nullable
                    Path newWords,
            @Option(names = "--words", paramLabel = "FILE", description = WORDS) @Nullable Path words,
            @Option(
                            names = "--public-key",
                            paramLabel = "FILE",
                            description = "a key of secp256k1 as PEM, DER, EC point, hex, or a key service's JSON")
                    @Nullable
                    Path publicKey,
            @Mixin Terminal terminal) {
        List<Path> given =
                Stream.of(newWords, words, publicKey).filter(Objects::nonNull).toList();
        if (given.size() != 1) {
            throw CommandFailure.usage("Give one of --save-words, --words and --public-key.");
        }
        Signer.requireName(name);
        Path file = given.getFirst();
        Signer signer;
        if (publicKey != null) {
            signer = AccountFile.naming(file, () -> Signer.of(name, UserFiles.read(file, MAX_OUTSIDE_BYTES, terminal)));
        } else {
            try (PrivateKey key = newWords == null
                    ? RecoveryWords.SIGNER.read(file, terminal)
                    : RecoveryWords.SIGNER.create(file, terminal)) {
                signer = new Signer(name, Ecdsa.keyOf(key).toHex());
            }
        }
        if (newWords != null) {
            terminal.note("The recovery words are in " + file + ". Keep them secret, and send only this line:");
        }
        terminal.result(
                JsonObject.EMPTY.with("name", name).with("key", signer.key()).with("line", signer.toString()));
        terminal.say(signer.toString());
    }

    @Command(
            name = "create",
            description = {
                "Write the file of a joint account, and show its address.",
                "The ledger does not change. The same signers and number always give the same address."
            },
            footer = "joint create treasury.json --required 2 --signer BANK_SIGNER --signer CAFE_SIGNER")
    static void create(
            @Parameters(paramLabel = "FILE", description = "the new account file") Path file,
            @Option(names = "--required", required = true, paramLabel = "N", description = "how many must sign")
                    int required,
            @Option(
                            names = "--signer",
                            required = true,
                            paramLabel = "LINE",
                            description = "a line from joint key, once for each of up to 15 signers")
                    List<String> lines,
            @Option(names = "--genesis", paramLabel = "FILE", description = "the network's genesis, instead of a node")
                    @Nullable
                    Path genesis,
            @Mixin NodeSession session) {
        Terminal terminal = session.terminal();
        JointPolicy policy =
                new JointPolicy(required, lines.stream().map(Signer::parse).toList());
        JointAccount account = genesis == null
                ? session.reach().getFirst().withJointLedger(ledger -> ledger.create(policy))
                : JointAccount.create(UserFiles.readText(genesis, AccountFile.MAX_BYTES, terminal), policy);
        AccountFile.create(file, account.toJson());
        AccountFile.show(account, terminal);
    }

    @Command(
            name = "show",
            description = {"Show what a proposal does, or without one the account.", "It needs no network."},
            footer = {
                "joint show --account treasury.json",
                "joint show rent.json --account treasury.json --save-digest digest.bin"
            })
    static void show(
            @Parameters(arity = "0..1", paramLabel = "PROPOSAL", description = "its file") @Nullable Path file,
            @Mixin AccountFile account,
            @Option(
                            names = "--save-digest",
                            paramLabel = "FILE",
                            description = "write the 32 bytes that an HSM or a key service must sign")
                    @Nullable
                    Path digest,
            @Mixin Terminal terminal)
            throws IOException {
        if (file == null) {
            if (digest != null) {
                throw CommandFailure.usage("--save-digest needs a proposal.");
            }
            AccountFile.show(account.read(terminal), terminal);
            return;
        }
        if (digest != null && Files.isRegularFile(digest)) {
            if (Files.size(digest) > DIGEST_BYTES) {
                throw CommandFailure.usage(digest + " exists, and is no digest. Name another file.");
            }
            // If the proposal is unreadable, a device must not sign the digest of an earlier one.
            Files.delete(digest);
        }
        Proposal proposal = account.read(List.of(file), terminal);
        if (digest != null) {
            UserFiles.write(digest, proposal.digest());
        }
        AccountFile.show(proposal, terminal);
    }

    @Command(
            name = "sign",
            description = {
                "Add your signature to the file of a proposal.",
                "It needs no network. With --words it shows the proposal and asks first, unless you add --digest."
            },
            footer = {
                "joint sign rent.json --account treasury.json --words signer-words.txt",
                "joint sign rent.json --account treasury.json --signature signature.der"
            })
    static void sign(
            @Parameters(paramLabel = "PROPOSAL", description = "its file") Path file,
            @Mixin AccountFile account,
            @Option(names = "--words", paramLabel = "FILE", description = WORDS) @Nullable Path words,
            @Option(
                            names = "--signature",
                            paramLabel = "FILE",
                            description = "a signature of the digest: DER or raw; as bytes, hex, base64 or JSON")
                    @Nullable
                    Path signature,
            @Option(
                            names = "--digest",
                            paramLabel = "HEX",
                            description =
                                    "sign only the proposal whose digest `joint show` has printed, without asking")
                    @Nullable
                    String digest,
            @Mixin Terminal terminal)
            throws IOException {
        if ((words == null) == (signature == null)) {
            throw CommandFailure.usage("Give either --words or --signature.");
        }
        Proposal proposal = account.read(List.of(file), terminal);
        if (digest != null && !digest.equalsIgnoreCase(HexFormat.of().formatHex(proposal.digest()))) {
            throw CommandFailure.refused(
                    "other-proposal", file + " has another digest. Nothing was signed. Show it again.");
        }
        if (digest == null && words != null && words.toString().equals("-")) {
            throw CommandFailure.usage(
                    "With the words on standard input, Rensa cannot ask. Check the proposal with `joint show`, and add its --digest.");
        }
        proposal.describe().forEach(terminal.wantsJson() ? terminal::note : terminal::announce);
        AccountFile.warnIfLate(proposal, terminal);
        Proposal signed = words != null
                ? proposal.withSignature(signWithWords(proposal, words, digest != null, terminal))
                : attach(proposal, Objects.requireNonNull(signature), terminal);
        report(file, AccountFile.update(file, signed), terminal);
    }

    private static Proposal attach(Proposal proposal, Path signature, Terminal terminal) {
        return AccountFile.naming(
                signature, () -> proposal.withSignature(UserFiles.read(signature, MAX_OUTSIDE_BYTES, terminal)));
    }

    private static byte[] signWithWords(Proposal proposal, Path words, boolean isConfirmed, Terminal terminal) {
        try (PrivateKey key = RecoveryWords.SIGNER.read(words, terminal)) {
            String own = Ecdsa.keyOf(key).toHex();
            Signer signer = proposal.signers().stream()
                    .filter(candidate -> candidate.key().equals(own))
                    .findFirst()
                    .orElseThrow(() -> CommandFailure.refused(
                            "not-a-signer",
                            "These recovery words give the key " + own + ", which is no signer of this account."
                                    + " Check the file and RENSA_WORDS_PASSPHRASE."));
            if (!isConfirmed) {
                terminal.confirm("Sign all of this as " + signer.name() + "?", "Nothing was signed.");
            }
            return Ecdsa.sign(key, proposal.digest()).toBytes();
        }
    }

    @Command(
            name = "combine",
            description = "Add the signatures of other copies of a proposal to the first file.",
            footer = "joint combine rent.json rent-cafe.json --account treasury.json")
    static void combine(
            @Parameters(arity = "2..*", paramLabel = "PROPOSAL", description = "its copies") List<Path> files,
            @Mixin AccountFile account,
            @Mixin Terminal terminal)
            throws IOException {
        Path first = files.getFirst();
        report(first, AccountFile.update(first, account.read(files, terminal)), terminal);
    }

    private static void report(Path file, Proposal proposal, Terminal terminal) {
        terminal.result(AccountFile.json(proposal));
        String names = proposal.signed().stream().map(Signer::name).collect(Collectors.joining(", "));
        String next = proposal.missing() == 0
                ? "Anybody can submit it."
                : "It needs " + (proposal.nextPolicy().isPresent() ? "at least " : "")
                        + Display.count(proposal.missing(), "more signature") + ".";
        terminal.say(file + " is now signed by " + (names.isEmpty() ? "nobody" : names) + ". "
                + AccountFile.lateness(proposal).orElse(next));
    }

    @Command(
            name = "list",
            description = {
                "Show the present signers, and the open proposals in the nodes' queue.",
                "With files, it says instead whether those proposals are still open."
            },
            footer = {
                "joint list --account treasury.json --save-to inbox",
                "joint list rent.json --account treasury.json"
            })
    static void list(
            @Parameters(arity = "0..*", paramLabel = "PROPOSAL", description = "files to check") @Nullable
                    List<Path> files,
            @Mixin AccountFile account,
            @Option(
                            names = "--save-to",
                            paramLabel = "FOLDER",
                            description = "write each open proposal to a file there")
                    @Nullable
                    Path folder,
            @Mixin NodeSession session)
            throws IOException {
        if (files != null && folder != null) {
            throw CommandFailure.usage("Give either files to check or --save-to.");
        }
        JointQueue queue = new JointQueue(account, session);
        if (files == null) {
            queue.list(folder);
        } else {
            queue.check(files);
        }
    }

    @Command(
            name = "share",
            description = {
                "Put a signed proposal into the nodes' queue, where the other members see it.",
                "The file gets the signatures that the queue has. If they are enough, the proposal is submitted."
            },
            footer = "joint share rent.json --account treasury.json")
    static void share(
            @Parameters(paramLabel = "PROPOSAL", description = "its file") Path file,
            @Mixin AccountFile account,
            @Mixin NodeSession session)
            throws IOException {
        Proposal all = new JointQueue(account, session).share(file);
        if (all.missing() == 0) {
            new JointSubmission(all, List.of(), session).run(SHARE_PATIENCE);
        } else {
            report(file, all, session.terminal());
        }
    }

    @Command(
            name = "submit",
            description = {
                "Give a signed proposal to a node, and wait until it is final.",
                "Repeating this is safe, also with other signers: it is carried out once."
            },
            footer = "joint submit rent.json --account treasury.json")
    static void submit(
            @Parameters(arity = "1..*", paramLabel = "PROPOSAL", description = "its file, or several copies")
                    List<Path> files,
            @Mixin AccountFile account,
            @Option(
                            names = "--timeout",
                            defaultValue = "60",
                            paramLabel = "SECONDS",
                            description = "how long to wait (default: 60)")
                    int seconds,
            @Option(
                            names = "--restored",
                            paramLabel = "HEIGHT:HASH:SLOT",
                            description =
                                    "what a restore of the ledger has printed; it excludes the lost blocks. Repeat it for each restore")
                    @Nullable
                    List<String> restores,
            @Mixin NodeSession session) {
        Proposal proposal = account.read(files, session.terminal());
        new JointSubmission(proposal, Objects.requireNonNullElse(restores, List.of()), session)
                .run(Duration.ofSeconds(seconds));
    }

    @Command(
            name = "cancel",
            description = {
                "Propose to use the nonce of a proposal for nothing, which makes its signatures worthless.",
                "Sign and submit the cancellation like any proposal."
            },
            footer = "joint cancel rent.json --account treasury.json --out cancel.json")
    static void cancel(
            @Parameters(paramLabel = "PROPOSAL", description = "its file") Path file, @Mixin Proposing proposing) {
        proposing.cancel(file);
    }
}
