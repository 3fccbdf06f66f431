package dev.rensa.cli.command;

import dev.rensa.cli.session.NameBook;
import dev.rensa.cli.session.Sending;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.WalletDirectory;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.view.Payment;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates, lists and backs up wallets. */
@Command(name = "wallet", description = "Create, import, list and back up wallets.")
public final class WalletCommands {

    private static final int MAX_WORDS_BYTES = 4_096;
    private static final String PASSPHRASE = "the file with the backup's passphrase; - is standard input";

    private WalletCommands() {}

    @Command(
            name = "create",
            description = {
                "Create a wallet, unless one has this name.",
                "The wallet service keeps the keys, and its backup contains them. Recovery words are never shown, because"
                        + " terminals and logs keep what they show. Only --save-words keeps them."
            },
            footer = {
                "wallet create cafe --coins 10 --save-words cafe-words.txt",
                "wallet create customer-1234 --label \"Hanako Yamada\""
            })
    static void create(
            @Parameters(paramLabel = "NAME", description = "its unique reference") String name,
            @Option(names = "--label", paramLabel = "TEXT", description = "its name on pages (default: NAME)") @Nullable
                    String label,
            @Option(
                            names = "--coins",
                            paramLabel = "AMOUNT",
                            description = "test coins from the faucet, once per amount")
                    @Nullable
                    BigDecimal amount,
            @Option(
                            names = "--save-words",
                            paramLabel = "FILE",
                            description = "write the recovery words to this new file")
                    @Nullable
                    Path wordsFile,
            @Mixin Sending sending) {
        WalletSession session = sending.session();
        Terminal terminal = session.terminal();
        Coins coins = amount == null ? null : PayCommands.testCoins(amount, session);
        boolean exists = hasWallet(name, session);
        RensaWallet wallet = exists ? session.names().wallet(name) : make(name, label, wordsFile, session);
        terminal.say(exists ? "The wallet " + name + " exists already." : "Created the wallet " + name + ".");
        if (wallet.json().has("returned")) {
            terminal.note("This name was in use before a restore. Its wallet has returned with its funds.");
        }
        terminal.say(new TextTable().row("address", wallet.address()));
        if (wordsFile != null) {
            terminal.note(
                    wallet.mnemonic().isPresent()
                            ? "Its recovery words are in " + wordsFile + ". Whoever has them can spend everything."
                            : "No recovery words were written, because only the first creation has them."
                                    + " A service that exports no keys never shows them."
                                    + " A backup of the service has the keys.");
        }
        JsonObject result = wallet.json().with("mnemonic", null).with("created", !exists);
        if (coins != null) {
            sending.defaultKey("first-coins-" + wallet.id() + "-" + coins.mon());
            Payment payment = sending.sendFromFaucet(session.rensa().faucet(coins, wallet.address()));
            sending.tell(payment, "the faucet's first " + Display.amount(session.quantity(coins)) + " for " + name);
            result = result.with("faucet", payment.json());
        }
        // A repetition finds the file of its first run.
        if (wordsFile != null
                && wallet.mnemonic().isEmpty()
                && wordsFile.toFile().length() == 0) {
            throw CommandFailure.partial(
                    result,
                    "no-words",
                    "Create another wallet if you need recovery words. If the export of keys is off, import your own.");
        }
        terminal.result(result);
    }

    /** Only a reference identifies the wallet of an earlier run. A label may be another customer's. */
    private static boolean hasWallet(String name, WalletSession session) {
        List<RensaWallet> found = session.names().wallets(name);
        if (found.stream().anyMatch(wallet -> wallet.reference().equals(Optional.of(name)))) {
            return true;
        }
        if (!found.isEmpty()) {
            throw new CommandFailure(
                    ExitStatus.REFUSED,
                    "name-taken",
                    "'" + name + "' already names another wallet, "
                            + found.getFirst()
                                    .reference()
                                    .orElse(found.getFirst().id()) + ". Choose another name.");
        }
        return false;
    }

    private static RensaWallet make(
            String name, @Nullable String label, @Nullable Path wordsFile, WalletSession session) {
        NewWallet request = request(name, label, session);
        if (wordsFile == null) {
            return session.rensa().wallets().createDistinct(request);
        }
        // The words come only once, so their file must exist first.
        UserFiles.createSecret(wordsFile);
        Optional<String> words = Optional.empty();
        try {
            RensaWallet wallet = session.rensa().wallets().createDistinct(request);
            words = wallet.mnemonic();
            words.ifPresent(text -> saveWords(text, wordsFile));
            return wallet;
        } finally {
            if (words.isEmpty()) {
                UserFiles.delete(wordsFile);
            }
        }
    }

    private static void saveWords(String words, Path file) {
        try {
            UserFiles.write(file, (words + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (CommandFailure e) {
            throw new CommandFailure(
                    ExitStatus.OUTPUT_LOST,
                    Terminal.OUTPUT_LOST,
                    "The wallet was created, but its recovery words are lost. " + e.getMessage()
                            + " Create another wallet if you need recovery words.");
        }
    }

    private static NewWallet request(String name, @Nullable String label, WalletSession session) {
        if (session.names().contact(name).isPresent()) {
            throw CommandFailure.usage("A contact has the name '" + name + "'. Choose another one for the wallet.");
        }
        return NewWallet.labelled(label == null ? name : label).reference(name);
    }

    @Command(
            name = "import",
            description = {
                "Create a wallet from recovery words.",
                "A passphrase of the recovery words comes from RENSA_WORDS_PASSPHRASE."
            },
            footer = "wallet import cafe --words network/owner-words.txt")
    static void importWords(
            @Parameters(paramLabel = "NAME", description = "its unique reference") String name,
            @Option(
                            names = "--words",
                            required = true,
                            paramLabel = "FILE",
                            description = "the file with the recovery words; - is standard input")
                    Path file,
            @Mixin WalletSession session) {
        Terminal terminal = session.terminal();
        String words = UserFiles.readText(file, MAX_WORDS_BYTES, terminal);
        NewWallet request = request(name, null, session).mnemonic(words.strip());
        RensaWallet wallet = session.rensa()
                .wallets()
                .createDistinct(terminal.variable("RENSA_WORDS_PASSPHRASE")
                        .map(request::passphrase)
                        .orElse(request));
        terminal.result(wallet.json());
        terminal.say("Imported the wallet " + name + ".");
        terminal.say(new TextTable().row("address", wallet.address()));
    }

    @Command(
            name = "list",
            description = "List wallets, oldest first.",
            footer = {"wallet list", "wallet list customer-12"})
    static void list(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "TEXT",
                            description = "words of a reference or a label, or their beginnings")
                    @Nullable
                    String prefix,
            @Mixin Listing listing,
            @Mixin WalletSession session) {
        WalletDirectory directory = session.rensa().wallets();
        List<RensaWallet> wallets = listing.take((prefix == null ? directory.list() : directory.search(prefix)).all());
        TextTable table = new TextTable().row("NAME", "LABEL", "ADDRESS");
        wallets.forEach(wallet -> table.row(NameBook.of(wallet), wallet.label(), wallet.address()));
        listing.show("wallets", wallets.stream().map(RensaWallet::json).toList(), table, session.terminal());
    }

    @Command(
            name = "erase",
            description = {
                "Erase the label and the reference of a customer who leaves.",
                "It revokes its cards. Balances and payments stay. It asks first, unless you add --yes."
            },
            footer = "wallet erase customer-1234")
    static void erase(
            @Parameters(paramLabel = "NAME", description = "its name") String name,
            @Option(
                            names = "--again",
                            description =
                                    "after a restore: NAME is the id of an erased wallet, which the backup may lack")
                    boolean again,
            @Mixin WalletSession session) {
        Terminal terminal = session.terminal();
        if (again) {
            terminal.confirm("Erase the name of the wallet with the id " + name + "? This cannot be undone.");
            session.rensa().wallets().eraseAgain(name);
            terminal.result(JsonObject.EMPTY.with("id", name));
            terminal.say(
                    "No enrolment brings a wallet with the id " + name + " back. If the backup had that wallet, its"
                            + " name is erased. A mistyped id erases nothing, so check with `wallet list`.");
            return;
        }
        RensaWallet wallet = session.names().wallet(name);
        terminal.confirm("Erase the name of " + wallet
                + "? Its cards stop, and its balances stay in the wallet. This cannot be undone.");
        terminal.result(wallet.eraseName().json());
        terminal.say(
                "Erased. Only its id " + wallet.id() + " names the wallet now. Older backups still have the name.");
    }

    @Command(
            name = "address",
            description = "Write only the address of a wallet or a contact.",
            footer = "wallet address hanako")
    static void address(
            @Parameters(paramLabel = "NAME", description = "a wallet or a contact") String name,
            @Mixin WalletSession session) {
        String address = session.names().address(name);
        session.terminal().result(JsonObject.EMPTY.with("address", address));
        session.terminal().say(address);
    }

    @Command(
            name = "backup",
            description = {
                "Add an encrypted backup of all wallets to a folder.",
                "Anyone who has the file and its passphrase can spend the funds. A wallet with a URL needs an"
                        + " administrator's key."
            },
            footer = "wallet backup wallet-backup --passphrase-file ~/backup-passphrase --keep 24")
    static void backup(
            @Parameters(paramLabel = "FOLDER", description = "the folder of the backups") Path folder,
            @Option(names = "--passphrase-file", required = true, paramLabel = "FILE", description = PASSPHRASE)
                    Path passphraseFile,
            @Option(
                            names = "--keep",
                            paramLabel = "N",
                            description = "delete all but the N newest backups; only for the wallet of ./rensa up")
                    @Nullable
                    Integer keep,
            @Mixin WalletSession session)
            throws IOException {
        new WalletBackup(passphraseFile, session).addTo(folder, keep);
    }

    @Command(
            name = "restore",
            description = {
                "Restore a backup into an empty wallet service.",
                "Stop the original wallet permanently first. The empty wallet of ./rensa up must be stopped, and a"
                        + " wallet with a URL must run. docs/operate/restore.md has all steps."
            },
            footer = "wallet restore wallet-backup --passphrase-file ~/backup-passphrase")
    static void restore(
            @Parameters(
                            paramLabel = "BACKUP",
                            description = "a file; the wallet of ./rensa up also takes the newest file of a folder")
                    Path backup,
            @Option(names = "--passphrase-file", required = true, paramLabel = "FILE", description = PASSPHRASE)
                    Path passphraseFile,
            @Mixin WalletSession session)
            throws IOException {
        WalletBackup.requireReadable(backup);
        new WalletBackup(passphraseFile, session).restore(backup);
    }

    @Command(
            name = "review",
            description = {
                "Show what to check after a restore or a rollback, and confirm it.",
                "Until then the wallet signs nothing, and admits only the administrator's key of its settings."
            },
            footer = {"wallet review", "wallet review --confirm"})
    static void review(
            @Option(names = "--confirm", description = "open the wallet again; it asks first, unless you add --yes")
                    boolean confirms,
            @Option(
                            names = "--search",
                            paramLabel = "DAYS",
                            description = "search again for lost wallets of the last DAYS days that have no reference")
                    @Nullable
                    Integer days,
            @Mixin WalletSession session) {
        new WalletReview(session).run(confirms, days);
    }
}
