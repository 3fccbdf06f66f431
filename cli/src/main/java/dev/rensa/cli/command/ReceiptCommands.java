package dev.rensa.cli.command;

import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExportKind;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ProvenPayment;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves and checks proofs. */
public final class ReceiptCommands {

    /** A genesis with a million accounts has about half of this. */
    private static final int MAX_BYTES = 256 << 20;

    private ReceiptCommands() {}

    @Command(
            name = "receipt",
            description = {"Save the proof that a payment is final.", "Name the payment by its id, or by its memo."},
            footer = {"receipt --memo \"order 4711\" --output receipt.json", "receipt ID > receipt.json"})
    static void receipt(
            @Parameters(arity = "0..1", paramLabel = "ID", description = PaymentCommands.ID) @Nullable String id,
            @Option(
                            names = "--memo",
                            paramLabel = "TEXT",
                            description = "the memo of one final payment of your wallets")
                    @Nullable
                    String memo,
            @Option(
                            names = {"-o", "--output"},
                            paramLabel = "FILE",
                            description = "default: standard output")
                    @Nullable
                    Path file,
            @Mixin WalletSession session) {
        if (id != null && memo != null) {
            throw CommandFailure.usage("Give either an id or --memo.");
        }
        Terminal terminal = session.terminal();
        if (file != null) {
            UserFiles.requireWritable(file, ExportKind.RECEIPT, terminal);
        }
        String receipt = session.rensa().payments().receipt(id == null ? withMemo(memo, session) : id);
        if (file == null) {
            terminal.out().println(Display.harmless(JsonObject.parse(receipt).toJson()));
        } else {
            save(receipt, file, "receipt", session);
            terminal.result(JsonObject.EMPTY.with("file", file.toString()));
        }
    }

    static void save(String receipt, Path file, String noun, WalletSession session) {
        UserFiles.write(file, receipt.getBytes(StandardCharsets.UTF_8));
        String check = "verify " + file + (session.isLocal() ? "" : " --genesis genesis.json");
        session.terminal()
                .say("The " + noun + " is in " + file + ". "
                        + session.terminal().command(check) + " checks it offline.");
    }

    private static String withMemo(@Nullable String memo, WalletSession session) {
        if (memo == null) {
            throw CommandFailure.usage("Name the payment by its id or with --memo. "
                    + session.terminal().command("history --ids") + " shows both.");
        }
        List<Payment> found = session.rensa()
                .payments()
                .sent(Where.any().memo(memo).state(PaymentState.FINAL))
                .all()
                .limit(2)
                .toList();
        if (found.size() != 1) {
            throw CommandFailure.usage((found.isEmpty() ? "No final payment has" : "Several payments have")
                    + " this memo. Give an id from " + session.terminal().command("history --ids") + ".");
        }
        return found.getFirst().id();
    }

    /** In the checkout, {@code ./rensa verify} runs the node's verifier instead, which also checks backups. */
    @Command(
            name = "verify",
            description = {
                "Check a receipt or the proof of a statement, offline.",
                "The exit status is 0 only for a valid one."
            },
            footer = "verify receipt.json --genesis genesis.json")
    static void verify(
            @Parameters(paramLabel = "FILE", description = "the receipt or the proof") Path file,
            @Option(
                            names = "--genesis",
                            required = true,
                            paramLabel = "FILE",
                            description = "the network's genesis, from a source that you trust")
                    Path genesis,
            @Option(
                            names = "--trust",
                            paramLabel = "HASH",
                            description = "the id of an epoch, or the hash of the block; it excludes former validators")
                    @Nullable
                    String anchor,
            @Option(
                            names = "--restored",
                            paramLabel = "HEIGHT:HASH:SLOT",
                            description =
                                    "what a restore of the ledger has printed; it excludes the lost blocks. Repeat it for each restore")
                    @Nullable
                    List<String> restores,
            @Mixin Terminal terminal) {
        ReceiptVerifier verifier = ReceiptVerifier.of(text(genesis, terminal));
        for (String restore : Objects.requireNonNullElse(restores, List.<String>of())) {
            verifier = verifier.restored(restore);
        }
        describe((anchor == null ? verifier : verifier.trusting(anchor)).verify(text(file, terminal)), terminal);
        if (anchor == null) {
            terminal.say("This relies on the keys of all validators, also former ones. To exclude those, use --trust.");
        }
    }

    private static void describe(ProvenPayment proven, Terminal terminal) {
        TextTable table = new TextTable().row("from", proven.sender());
        proven.recipient()
                .ifPresent(
                        to -> table.row("coins", Display.number(proven.coins().value()) + " to " + to)
                                .row("memo", proven.memo()));
        for (OperationDetails operation : proven.operations()) {
            table.row(
                    operation.kind(),
                    operation.quantity().map(Display::amount).orElse(operation.symbol())
                            + operation.holder().map(holder -> " of " + holder).orElse("")
                            + operation.recipient().map(to -> " to " + to).orElse(""),
                    operation.memo());
        }
        terminal.result(proven.json());
        String verdict = proven.statements().isEmpty()
                ? "The receipt is valid. This is"
                : "The proof is valid. This statement is";
        terminal.say(verdict + " final in block " + proven.height() + " of " + proven.time() + ":");
        terminal.say(table.row("transaction", proven.transactionId()));
        for (ProvenPayment.Period period : proven.statements()) {
            terminal.say(period.issued().asset() + " from " + period.first() + " to " + period.last());
            terminal.say(StatementCommand.figures(period.opening(), period.closing()));
            terminal.say("This proves the figures of the ledger. It does not prove that money backs them.");
        }
    }

    private static String text(Path file, Terminal terminal) {
        return new String(UserFiles.read(file, MAX_BYTES, terminal), StandardCharsets.UTF_8);
    }
}
