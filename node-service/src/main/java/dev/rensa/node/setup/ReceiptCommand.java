package dev.rensa.node.setup;

import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.quorum.TrustedBlock;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.receipt.ReceiptText;
import dev.rensa.protocol.text.DocumentText;
import dev.rensa.protocol.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Verifies a receipt without a node. */
@Command(
        name = "receipt",
        description =
                "Verifies that a payment or a statement is final. It needs no node and no network. The exit status is 0 only for a"
                        + " valid receipt.",
        sortOptions = false,
        usageHelpAutoWidth = true)
final class ReceiptCommand implements Callable<Integer> {

    private static final int INVALID = 1;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "the receipt from GET /transactions/ID/receipt")
    private Path file = Path.of("");

    @Option(
            names = "--genesis",
            paramLabel = "FILE",
            required = true,
            description = "the genesis document of the network")
    private Path genesisFile = Path.of("");

    @Option(
            names = "--trust",
            paramLabel = "HASH",
            description = "epochId of GET /validators, or the hash of the payment's block, from a node that you trust."
                    + " Without it, the keys of all former validators are trusted, too")
    private @Nullable String trust;

    @Option(
            names = "--restored",
            paramLabel = "HEIGHT:HASH:SLOT",
            description = "rensa.trusted-block of a ledger that was restored from a backup. Without it, receipts of"
                    + " the lost blocks count as valid. Repeat it for each restore that no later one has undone")
    private List<String> restores = new ArrayList<>();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "shows this text")
    @SuppressWarnings("UnusedVariable") // Picocli reads it.
    private boolean help;

    @Override
    public Integer call() {
        if (spec == null) {
            throw new IllegalStateException("picocli has not set the command specification");
        }
        Genesis genesis = genesis();
        PrintWriter out = spec.commandLine().getOut();
        try {
            Receipt receipt = Receipt.parse(read(file));
            BlockHeader block = receipt.verify(genesis);
            if (trust != null) {
                receipt.requireAnchor(genesis, anchor(trust));
            }
            List<TrustedBlock> restored =
                    restores.stream().map(ReceiptCommand::restore).toList();
            if (restored.stream().anyMatch(restore -> excludes(restore, receipt))) {
                out.println("The receipt is invalid: it belongs to another ledger than the restored one.");
                return INVALID;
            }
            if (restored.stream().anyMatch(restore -> restore.abandons(block))) {
                out.println("The receipt is invalid: its block was lost when the ledger was restored. If the payment"
                        + " became final again, a node has a new receipt for "
                        + receipt.transaction().id() + ".");
                return INVALID;
            }
            long restoredHeight =
                    restored.stream().mapToLong(TrustedBlock::height).max().orElse(0);
            new ReceiptText(receipt, genesis)
                    .lines(trust != null, restoredHeight)
                    .forEach(out::println);
            return 0;
        } catch (InvalidReceiptException e) {
            out.println("The receipt is invalid: " + Printable.line(String.valueOf(e.getMessage())) + ".");
            return INVALID;
        } finally {
            out.flush();
        }
    }

    private static boolean excludes(TrustedBlock restore, Receipt receipt) {
        return receipt.headers().stream().anyMatch(header -> restore.excludes(header.height(), header.hash()));
    }

    private static TrustedBlock restore(String text) {
        return TrustedBlock.parse(text)
                .filter(block -> block.slot() > 0)
                .orElseThrow(() -> new SetupException("--restored must be the value that the restore has printed."));
    }

    private static Hash anchor(String text) {
        if (!text.matches("[0-9a-fA-F]{64}")) {
            throw new SetupException("--trust must be 64 hexadecimal digits.");
        }
        return Hash.of(HexFormat.of().parseHex(text));
    }

    private Genesis genesis() {
        try {
            return GenesisDocument.parse(read(genesisFile));
        } catch (InvalidGenesisException e) {
            throw new SetupException("The genesis document is invalid: " + e.getMessage() + ".");
        }
    }

    private static String read(Path path) {
        try {
            return DocumentText.decode(Files.readAllBytes(path));
        } catch (IOException e) {
            throw new SetupException("The file " + path + " cannot be read: " + e + ".");
        }
    }
}
