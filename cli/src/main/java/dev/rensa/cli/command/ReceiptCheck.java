package dev.rensa.cli.command;

import dev.rensa.cli.command.shop.ShopProof;
import dev.rensa.cli.local.NetworkHome;
import dev.rensa.cli.terminal.CommandFailure;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.ExitStatus;
import dev.rensa.cli.terminal.ExportKind;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.cli.terminal.UserFiles;
import dev.rensa.client.receipt.ProvenPayment;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.receipt.UnprovenReceiptException;
import dev.rensa.client.view.HoldAmount;
import dev.rensa.client.view.HoldDetails;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.receipt.ReceiptText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Verifies one receipt with the library, which needs no native code.
 *
 * <p>Scripts read the lines and exit statuses of {@code ./rensa verify} and of a copied command line, and these differ.
 * So a checkout writes what the node's command {@code receipt} writes, and a copy begins with a summary.
 *
 * @param anchor the value of {@code --trust}
 * @param restores the values of {@code --restored}
 */
record ReceiptCheck(@Nullable String anchor, List<String> restores, Terminal terminal) {
    /** A genesis with a million accounts has about half of this. */
    private static final int MAX_BYTES = 256 << 20;

    private static final String FORMER_VALIDATORS =
            "This relies on the keys of all validators, also former ones. To exclude those, use --trust.";

    void run(Path file, @Nullable Path genesis) {
        try {
            if (UserFiles.is(ExportKind.SHOP_PROOF, file)) {
                checkShop(text(genesis == null ? localGenesis() : genesis), file);
                return;
            }
            String receipt = text(file);
            check(text(genesis == null ? localGenesis() : genesis), receipt);
        } catch (UnprovenReceiptException e) {
            throw invalid(e.reason());
        } catch (InvalidReceiptException e) {
            throw invalid(String.valueOf(e.getMessage()));
        } catch (CommandFailure e) {
            throw unusable(e.code(), String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw unusable("usage", Display.sentence(String.valueOf(e.getMessage())));
        }
    }

    private CommandFailure unusable(String code, String message) {
        return new CommandFailure(isInCheckout() ? ExitStatus.REFUSED : ExitStatus.USAGE, code, message);
    }

    private ReceiptVerifier verifier(String genesis) {
        ReceiptVerifier verifier = ReceiptVerifier.of(genesis);
        for (String restore : restores) {
            verifier = verifier.restored(restore);
        }
        return anchor == null ? verifier : verifier.trusting(anchor);
    }

    private void checkShop(String genesis, Path file) throws InvalidReceiptException {
        try {
            ShopProof.verify(file, verifier(genesis)::verify, terminal);
        } catch (IOException e) {
            throw unusable("file", file + " cannot be read: " + e.getMessage() + ".");
        }
        if (anchor == null) {
            terminal.say(FORMER_VALIDATORS);
        }
        if (restores.isEmpty()) {
            terminal.say("If the ledger was ever restored, use --restored to exclude the lost blocks.");
        }
    }

    private void check(String genesis, String receipt) throws InvalidReceiptException {
        ProvenPayment proven = verifier(genesis).verify(receipt);
        long restoredHeight = restores.stream()
                .mapToLong(restore -> Long.parseLong(restore.substring(0, restore.indexOf(':'))))
                .reduce(0, Math::max);
        ReceiptText text = new ReceiptText(Receipt.parse(receipt), GenesisDocument.parse(genesis));
        if (terminal.wantsJson()) {
            text.restoreWarning(restoredHeight).ifPresent(terminal::note);
            terminal.result(proven.json());
        } else if (isInCheckout()) {
            text.lines(anchor != null, restoredHeight).forEach(terminal::say);
        } else {
            summarise(proven);
            text.signers().forEach(terminal::say);
            text.restoreWarning(restoredHeight).ifPresent(terminal::say);
            if (anchor == null) {
                terminal.say(FORMER_VALIDATORS);
            }
        }
    }

    private CommandFailure invalid(String reason) {
        String message = "The receipt is not valid: " + reason + ".";
        if (isInCheckout() && !terminal.wantsJson()) {
            terminal.say("The receipt is invalid: " + reason + ".");
            message = "Do not accept it as a proof.";
        }
        return new CommandFailure(ExitStatus.REFUSED, "invalid-receipt", message);
    }

    private Path localGenesis() {
        Path genesis = NetworkHome.find(terminal)
                .map(NetworkHome::genesis)
                .filter(Files::exists)
                .orElseThrow(() -> CommandFailure.usage("Name the genesis document of the receipt's network: "
                        + terminal.command("verify FILE --genesis genesis.json") + "."));
        terminal.note("Verifying with the genesis of this machine's network, " + genesis + ".");
        return genesis;
    }

    private boolean isInCheckout() {
        return terminal.script().isPresent();
    }

    private void summarise(ProvenPayment proven) {
        TextTable table = new TextTable().row("from", proven.sender());
        proven.recipient()
                .ifPresent(
                        to -> table.row("coins", Display.number(proven.coins().value()) + " to " + to)
                                .row("memo", proven.memo()));
        for (OperationDetails operation : proven.operations()) {
            if (operation.hold().isPresent()) {
                addHold(operation, operation.hold().get(), table);
                continue;
            }
            table.row(
                    operation.kind(),
                    operation.quantity().map(Display::amount).orElse(operation.symbol())
                            + operation.holder().map(holder -> " of " + holder).orElse("")
                            + operation.recipient().map(to -> " to " + to).orElse(""),
                    operation.memo());
        }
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

    private static void addHold(OperationDetails operation, HoldDetails hold, TextTable table) {
        String what = switch (operation.kind()) {
            case "hold" -> dated(hold.held()) + " reserved for " + hold.payee() + ", not paid";
            case "take" -> dated(operation.taken().orElseThrow()) + " from " + hold.payer() + " to " + hold.payee();
            default -> dated(hold.held()) + " back to " + hold.payer();
        };
        table.row(operation.kind(), what, hold.memo());
        hold.price().ifPresent(price -> {
            if (operation.kind().equals("hold")) {
                table.row("asks", dated(price));
            } else if (operation.kind().equals("take")) {
                table.row("price", dated(price) + " from " + hold.payee() + " to " + hold.payer());
            }
        });
        table.row("deadline", HoldText.deadline(hold)).row("hold id", hold.id());
    }

    private static String dated(HoldAmount amount) {
        return amount
                + amount.lastDay().map(day -> " (valid until " + day + ")").orElse("");
    }

    private String text(Path file) {
        return UserFiles.readText(file, MAX_BYTES, terminal);
    }
}
