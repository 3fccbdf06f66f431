package dev.rensa.cli.command;

import dev.rensa.cli.session.Intent;
import dev.rensa.cli.session.WalletSession;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExportKind;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.PaymentJournal;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PaymentState;
import dev.rensa.client.view.Received;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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

    /** The id of a received payment is a hash. That of a sent one is shorter. */
    private static final int RECEIVED_ID_LENGTH = 64;

    private ReceiptCommands() {}

    @Command(
            name = "receipt",
            description = {"Save the proof that a payment is final.", "Name it by its id, its memo, or a till's order."
            },
            footer = {"receipt --memo \"order 4711\" --output receipt.json", "receipt ID > receipt.json"})
    static void receipt(
            @Parameters(arity = "0..1", paramLabel = "ID", description = PaymentCommands.ID) @Nullable String id,
            @Option(
                            names = "--memo",
                            paramLabel = "TEXT",
                            description = "the memo of one final payment that your wallets sent or received")
                    @Nullable
                    String memo,
            @Option(names = "--order", paramLabel = "NUMBER", description = "a sale of this till") @Nullable
                    String order,
            @Mixin TillCommands.ShopOption shop,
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
        if (order == null ? shop.name != null : (id != null || memo != null)) {
            throw CommandFailure.usage("--order takes neither an id nor --memo, and --shop needs --order.");
        }
        Terminal terminal = session.terminal();
        if (file != null) {
            UserFiles.requireWritable(file, ExportKind.RECEIPT, terminal);
        }
        String receipt = order == null
                ? fetch(id == null ? withMemo(memo, session) : id, session)
                : shop.till(session).receipt(order);
        if (file == null) {
            terminal.out().println(Display.harmless(JsonObject.parse(receipt).toJson()));
        } else {
            save(receipt, file, "receipt", session);
            terminal.result(JsonObject.EMPTY.with("file", file.toString()));
        }
    }

    static String fetch(String paymentId, WalletSession session) {
        session.intends(new Intent.Proof());
        PaymentJournal payments = session.rensa().payments();
        return paymentId.length() == RECEIVED_ID_LENGTH
                ? payments.receiptOfReceived(paymentId)
                : payments.receipt(paymentId);
    }

    static void save(String receipt, Path file, String noun, WalletSession session) {
        UserFiles.write(file, receipt.getBytes(StandardCharsets.UTF_8));
        session.tellHowToVerify(noun, file);
    }

    private static String withMemo(@Nullable String memo, WalletSession session) {
        if (memo == null) {
            throw CommandFailure.usage("Name the payment by its id or with --memo. "
                    + session.terminal().command("history --sent --ids") + " shows both.");
        }
        PaymentJournal payments = session.rensa().payments();
        Where where = Where.any().memo(memo).state(PaymentState.FINAL);
        List<String> found =
                payments.sent(where).all().limit(2).map(Payment::id).toList();
        if (found.isEmpty()) {
            found = payments.received(where).all().limit(2).map(Received::id).toList();
        }
        if (found.size() != 1) {
            throw CommandFailure.usage((found.isEmpty() ? "No final payment has" : "Several payments have")
                    + " this memo. Give an id from " + session.terminal().command("history --sent --ids")
                    + ", or from a shop's table.");
        }
        return found.getFirst();
    }

    @Command(
            name = "verify",
            description = {
                "Check a receipt, the proof of a statement or a backup, offline.",
                "The exit status is 0 only for a valid one."
            },
            footer = {"verify receipt.json --genesis genesis.json", "verify ledger-backup"})
    static void verify(
            @Parameters(paramLabel = "FILE", description = "the receipt, the proof, or the folder of a backup")
                    Path file,
            @Option(
                            names = "--genesis",
                            paramLabel = "FILE",
                            description = "the network's genesis, from a source that you trust "
                                    + "(default: that of ./rensa up, or that in the backup)")
                    @Nullable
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
            @Mixin Terminal terminal)
            throws IOException {
        if (!Files.isDirectory(file)) {
            new ReceiptCheck(anchor, Objects.requireNonNullElse(restores, List.of()), terminal).run(file, genesis);
        } else if (anchor == null && restores == null) {
            LedgerCommands.verifyBackup(file, genesis, terminal);
        } else {
            throw CommandFailure.refused(
                    "usage",
                    "--trust and --restored are for receipts. A backup is checked against RENSA_TRUSTED_BLOCK.");
        }
    }
}
