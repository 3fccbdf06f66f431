package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.sheet.Columns;
import dev.rensa.wallet.sheet.SavedText;
import dev.rensa.wallet.sheet.Sheet;
import dev.rensa.wallet.sheet.SheetException;
import dev.rensa.wallet.sheet.TableKind;
import dev.rensa.wallet.sheet.Workbook;
import dev.rensa.wallet.sheet.WrittenAmount;
import dev.rensa.wallet.sheet.WrittenDay;
import dev.rensa.wallet.transfer.Payout;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses payouts and reports the error of each invalid line. */
public final class PayoutReader {

    /** The media type of a workbook. */
    public static final String XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    /** Maximum number of invalid lines that a response lists. The rest are only counted. */
    private static final int MAX_NAMED = 20;

    /** Invisible white space that web pages and spreadsheets leave around an address. */
    private static final Pattern AROUND = Pattern.compile("^[\\p{Z}\\p{Cf}\\s]+|[\\p{Z}\\p{Cf}\\s]+$");

    private PayoutReader() {}

    /**
     * A line of a payout.
     *
     * @param textLine number of its line in a text, counted from 1; 0 if it came as JSON
     * @param problem why it cannot be read, if so
     * @param name of a customer
     */
    public record Line(
            PaymentBodies.NewTransfer transfer,
            long textLine,
            @Nullable String problem,
            @Nullable String name) {
        public static Line of(PaymentBodies.NewTransfer transfer) {
            return new Line(transfer, 0, null, null);
        }

        private static Line wrong(long textLine, String problem) {
            return new Line(PaymentBodies.NewTransfer.of(null, null, null), textLine, problem, null);
        }
    }

    /**
     * The lines of a table.
     *
     * @param ignored the headings of the columns that were not read
     */
    record Table(List<Line> lines, List<String> ignored) {}

    /** Who has written a table, and what that person is shown. */
    enum Reading {
        /** Nobody sees how it is read. */
        OF_PROGRAM,
        /** A person may write 25.000 for thousands also between commas. */
        TYPED,
        /** The same, and the person is told which columns are ignored. */
        WITH_REMARKS
    }

    /**
     * Parses a table with a header row: a workbook, or a text in RFC 4180 format or as spreadsheets save it.
     *
     * @param charset name of its encoding, if the sender gave one
     * @param symbol of the network's coin
     */
    public static List<Line> table(byte[] file, @Nullable String charset, String symbol) {
        return table(file, charset, symbol, Amount.COIN_DECIMALS, TableKind.COINS, Reading.OF_PROGRAM)
                .lines();
    }

    /** The same for an asset. The column {@code quantity} takes the place of {@code coins}. */
    public static List<Line> table(byte[] file, @Nullable String charset, AssetDefinition asset) {
        return table(file, charset, asset.symbol(), asset.decimals(), TableKind.ASSET, Reading.OF_PROGRAM)
                .lines();
    }

    static Table table(
            byte[] file, @Nullable String charset, String symbol, int decimals, TableKind kind, Reading reading) {
        try {
            String text = Workbook.isOne(file) ? Workbook.text(file) : SavedText.decode(file, charset);
            // One more row may be the total.
            Sheet read = Sheet.read(text, Payout.MAX_LINES + 1, kind);
            if (reading != Reading.WITH_REMARKS) {
                read.requireNothingIgnored(kind);
            }
            // A program writes three decimals only for a unit that has them.
            Sheet sheet = reading != Reading.OF_PROGRAM || decimals < 3 ? read.doubtingPoints() : read;
            List<Sheet.Row> rows = sheet.rows();
            boolean hasTotal = rows.size() > 1 && rows.getLast().isTotal();
            List<Sheet.Row> payments = hasTotal ? rows.subList(0, rows.size() - 1) : rows;
            requireFewEnough(payments.size());
            List<Line> lines = new ArrayList<>();
            payments.forEach(row -> lines.add(line(sheet, row, symbol, kind)));
            if (hasTotal && lines.stream().allMatch(line -> line.problem() == null)) {
                wrongTotal(sheet, payments, symbol, decimals).ifPresent(lines::add);
            }
            return new Table(lines, sheet.ignored());
        } catch (SheetException e) {
            throw ProblemException.malformed(String.valueOf(e.getMessage()));
        }
    }

    /** Passes each line to a reader. If it refuses some, the problem names all of them. */
    static void readEach(List<Line> lines, Consumer<PaymentBodies.NewTransfer> reader) {
        if (lines.isEmpty()) {
            throw ProblemException.malformed("the payout has no lines");
        }
        requireFewEnough(lines.size());
        List<String> wrong = new ArrayList<>();
        for (int number = 0; number < lines.size(); number++) {
            Line line = lines.get(number);
            try {
                if (line.problem() != null) {
                    throw ProblemException.malformed(line.problem());
                }
                reader.accept(line.transfer());
            } catch (ProblemException e) {
                wrong.add("line " + number + ": " + e.getMessage()
                        + (line.textLine() == 0 ? "" : " (line " + line.textLine() + " of the text)"));
            }
        }
        if (!wrong.isEmpty()) {
            throw new ProblemException(
                    WalletProblem.INVALID_LINES,
                    wrong.size() + " of " + lines.size() + " lines are wrong, and nothing was accepted; "
                            + String.join("; ", wrong.subList(0, Math.min(wrong.size(), MAX_NAMED)))
                            + (wrong.size() > MAX_NAMED ? "; and more" : ""));
        }
    }

    private static void requireFewEnough(int lines) {
        if (lines > Payout.MAX_LINES) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_LINES, "a payout has at most " + Payout.MAX_LINES + " lines: split it");
        }
    }

    private static Line line(Sheet sheet, Sheet.Row row, String symbol, TableKind kind) {
        if (row.problem() != null) {
            return Line.wrong(row.line(), row.problem());
        }
        if (row.cells().containsKey(Columns.AMOUNT) && row.cells().containsKey(Columns.COINS)) {
            return Line.wrong(row.line(), "give `amount` or `coins`, not both");
        }
        String recipient = row.cells().get(Columns.RECIPIENT);
        try {
            WrittenAmount amount = amount(sheet, row, symbol);
            WrittenAmount fee = sheet.amount(row, Columns.FEE, symbol);
            PaymentBodies.NewTransfer transfer = PaymentBodies.NewTransfer.of(
                    recipient == null ? null : AROUND.matcher(recipient).replaceAll(""),
                    amount == null || amount.inCoins() ? null : mon(amount),
                    amount != null && amount.inCoins() ? JsonNodeFactory.instance.textNode(amount.number()) : null,
                    fee == null ? null : mon(fee),
                    row.cells().get(Columns.MEMO));
            String lastDay = row.cells().get(Columns.LAST_DAY);
            return new Line(
                    kind == TableKind.COINS
                            ? transfer
                            : transfer.ofAsset(lastDay == null ? null : WrittenDay.read(lastDay)),
                    row.line(),
                    null,
                    row.cells().get(Columns.NAME));
        } catch (SheetException e) {
            return Line.wrong(row.line(), String.valueOf(e.getMessage()));
        }
    }

    /** A total that differs from the sum shows that a row is missing or was misread. */
    private static Optional<Line> wrongTotal(Sheet sheet, List<Sheet.Row> payments, String symbol, int decimals) {
        Sheet.Row total = sheet.rows().getLast();
        BigDecimal sum = payments.stream()
                .map(row -> amount(sheet, row, symbol))
                .map(amount -> amount == null ? BigDecimal.ZERO : amount.units(decimals))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        try {
            WrittenAmount written = amount(sheet, total, symbol);
            if (written != null && written.units(decimals).compareTo(sum) == 0) {
                return Optional.empty();
            }
        } catch (SheetException e) {
            return Optional.of(Line.wrong(total.line(), String.valueOf(e.getMessage())));
        }
        String coins = sum.movePointLeft(decimals).stripTrailingZeros().toPlainString();
        return Optional.of(
                Line.wrong(total.line(), "the total is not the sum of the payments, " + coins + " " + symbol));
    }

    private static @Nullable WrittenAmount amount(Sheet sheet, Sheet.Row row, String symbol) {
        return sheet.amount(row, row.cells().containsKey(Columns.COINS) ? Columns.COINS : Columns.AMOUNT, symbol);
    }

    /** A fraction of a mon is refused later, like one in JSON. */
    private static JsonNode mon(WrittenAmount amount) {
        BigDecimal mon = amount.mon().stripTrailingZeros();
        return mon.scale() > 0
                ? JsonNodeFactory.instance.numberNode(mon)
                : JsonNodeFactory.instance.numberNode(mon.toBigInteger());
    }
}
