package dev.rensa.cli.command.shop;

import dev.rensa.cli.session.PeriodOptions;
import dev.rensa.cli.terminal.Display;
import dev.rensa.cli.terminal.Terminal;
import dev.rensa.cli.terminal.TextTable;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.receipt.ProvenPayment;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.receipt.InvalidReceiptException;
import dev.rensa.protocol.receipt.Receipt;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The sums of a shop, with the receipts that add up to them. The ledger cannot certify a shop's sum, and a shop without
 * coins or points cannot send anything. The file has one JSON document per line: these fields, and then each receipt.
 */
public record ShopProof(String shop, PeriodOptions.Days days, Quantity sold, Quantity refunded) {

    private static final int VERSION = 1;

    /**
     * Checks a file, and says what it proves.
     *
     * @param verifier throws for a receipt that is not valid
     */
    public static void verify(Path file, Function<String, ProvenPayment> verifier, Terminal terminal)
            throws IOException, InvalidReceiptException {
        ShopProof proof;
        try (BufferedReader lines = Files.newBufferedReader(file);
                var _ = terminal.progress("Checking the receipts")) {
            proof = parse(Objects.requireNonNullElse(lines.readLine(), ""));
            proof.check(lines, verifier);
        }
        terminal.say("The proof is valid. These sales and refunds are final:");
        terminal.say(new TextTable()
                .row("shop", proof.shop)
                .row("days", proof.days.toString())
                .row("sold", Display.amount(proof.sold))
                .row("refunded", Display.amount(proof.refunded))
                .row("owed", Display.amount(proof.sold.minus(proof.refunded))));
        terminal.say("It does not prove that there are no others. Compare the sum with your own node's.");
        terminal.result(proof.json());
    }

    private static ShopProof parse(String line) throws InvalidReceiptException {
        JsonObject json = JsonObject.parse(line.replace("\uFEFF", ""));
        if (json.number("settlement") != VERSION) {
            throw new InvalidReceiptException("its version is not known");
        }
        try {
            return new ShopProof(
                    json.text("shop"),
                    new PeriodOptions.Days(LocalDate.parse(json.text("from")), LocalDate.parse(json.text("to"))),
                    Quantity.of(json.text("sold"), json.text("symbol")),
                    Quantity.of(json.text("refunded"), json.text("symbol")));
        } catch (DateTimeException _) {
            throw new InvalidReceiptException("its first line has no valid period");
        }
    }

    private JsonObject json() {
        return JsonObject.EMPTY
                .with("settlement", VERSION)
                .with("shop", shop)
                .with("symbol", sold.asset())
                .with("from", days.first().toString())
                .with("to", days.last().toString())
                .with("sold", sold.value().toPlainString())
                .with("refunded", refunded.value().toPlainString());
    }

    void write(Iterator<String> receipts, OutputStream out) throws IOException {
        writeLine(json(), out);
        while (receipts.hasNext()) {
            writeLine(JsonObject.parse(receipts.next()), out);
        }
    }

    private static void writeLine(JsonObject json, OutputStream out) throws IOException {
        out.write((json.toJson() + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Whether an operation is a sale or a refund of this shop and asset. */
    boolean counts(OperationDetails operation) {
        Optional<String> at = isSale(operation) ? operation.recipient() : operation.shop();
        return at.equals(Optional.of(shop)) && operation.symbol().equals(sold.asset());
    }

    private static boolean isSale(OperationDetails operation) {
        return operation.kind().equals("redeem");
    }

    private void check(BufferedReader lines, Function<String, ProvenPayment> verifier)
            throws IOException, InvalidReceiptException {
        Set<String> seen = new HashSet<>();
        Quantity sales = Quantity.of(0, sold.asset());
        Quantity refunds = sales;
        for (String receipt = lines.readLine(); receipt != null; receipt = lines.readLine()) {
            ProvenPayment proven = verifier.apply(receipt);
            if (!seen.add(proven.transactionId())) {
                throw new InvalidReceiptException("it has the transaction " + proven.transactionId() + " twice");
            }
            for (OperationDetails operation :
                    proven.operations().stream().filter(this::counts).toList()) {
                requireInPeriod(proven, Receipt.parse(receipt).definition(AssetId.fromHex(operation.assetId())));
                if (isSale(operation)) {
                    sales = sales.plus(operation.quantity().orElseThrow());
                } else {
                    refunds = refunds.plus(operation.quantity().orElseThrow());
                }
            }
        }
        if (sales.compareTo(sold) != 0 || refunds.compareTo(refunded) != 0) {
            throw new InvalidReceiptException("its receipts do not add up to the sums in its first line");
        }
    }

    private void requireInPeriod(ProvenPayment proven, AssetDefinition asset) throws InvalidReceiptException {
        LocalDate day = LocalDate.ofInstant(proven.time(), asset.offset());
        if (day.isBefore(days.first()) || day.isAfter(days.last())) {
            throw new InvalidReceiptException("the transaction " + proven.transactionId() + " is outside its period");
        }
    }
}
