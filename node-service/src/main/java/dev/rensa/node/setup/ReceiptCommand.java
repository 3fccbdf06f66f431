package dev.rensa.node.setup;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.genesis.InvalidGenesisException;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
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
                "Verifies that a payment is final. It needs no node and no network. The exit status is 0 only for a"
                        + " valid receipt.",
        sortOptions = false,
        usageHelpAutoWidth = true)
final class ReceiptCommand implements Callable<Integer> {

    private static final int INVALID = 1;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "the receipt from GET /transactions/ID/receipt")
    private Path file = Path.of("");

    @Option(names = "--genesis", required = true, description = "the genesis document of the network")
    private Path genesisFile = Path.of("");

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
            describe(receipt.transaction(), block, genesis, out);
            return 0;
        } catch (InvalidReceiptException e) {
            out.println("The receipt is invalid: " + e.getMessage() + ".");
            return INVALID;
        } finally {
            out.flush();
        }
    }

    private static void describe(Transaction transaction, BlockHeader block, Genesis genesis, PrintWriter out) {
        out.println("The receipt is valid. This payment is final:");
        out.println("  network      " + genesis.name());
        out.println("  amount       " + transaction.amount().toCoins() + " " + genesis.coinSymbol());
        out.println("  from         " + new Address(genesis.addressPrefix(), transaction.sender()));
        out.println("  to           " + new Address(genesis.addressPrefix(), transaction.recipient()));
        if (!transaction.memo().isEmpty()) {
            out.println("  memo         " + transaction.memo());
        }
        out.println("  transaction  " + transaction.id());
        out.println(
                "  block        " + block.height() + ", proposed at " + Instant.ofEpochMilli(block.timestampMillis()));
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
            return Files.readString(path);
        } catch (IOException e) {
            throw new SetupException("The file " + path + " cannot be read: " + e + ".");
        }
    }
}
