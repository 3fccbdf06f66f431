package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.transaction.Memo;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.sheet.Columns;
import dev.rensa.wallet.sheet.Sheet;
import dev.rensa.wallet.sheet.SheetException;
import dev.rensa.wallet.sheet.TableFault;
import dev.rensa.wallet.sheet.TableFault.Kind;
import dev.rensa.wallet.sheet.TableForm;
import dev.rensa.wallet.sheet.TableForm.Sender;
import dev.rensa.wallet.sheet.TableKind;
import dev.rensa.wallet.sheet.WrittenAmount;
import dev.rensa.wallet.sheet.WrittenDay;
import dev.rensa.wallet.transfer.Payout;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
     */
    public record Line(
            PaymentBodies.NewTransfer transfer,
            long textLine,
            @Nullable TableFault problem) {
        public static Line of(PaymentBodies.NewTransfer transfer) {
            return new Line(transfer, 0, null);
        }

        /** A line of a payout that names the coin as its asset. */
        static Line ofCoin(PaymentBodies.NewTransfer transfer) {
            try {
                return of(transfer.ofCoin());
            } catch (ProblemException e) {
                return wrong(0, Kind.OTHER.fault(String.valueOf(e.getMessage())));
            }
        }

        private static Line wrong(long textLine, TableFault problem) {
            return new Line(PaymentBodies.NewTransfer.of(null, null, null), textLine, problem);
        }

        /** Where the sender finds it: in the table, or at a position of the JSON. */
        String place(int position) {
            return textLine == 0 ? "line " + position : "line " + textLine + " of the table";
        }
    }

    /**
     * Parses a table with a header row: a workbook, or a text in RFC 4180 format or as spreadsheets save it.
     *
     * @param charset name of its encoding, if the sender gave one
     * @param symbol of the network's coin
     */
    public static List<Line> table(byte[] file, @Nullable String charset, String symbol) {
        return table(file, charset, TableForm.ofCoins(symbol, Sender.PROGRAM));
    }

    /** The same for an asset. The column {@code quantity} takes the place of {@code coins}. */
    public static List<Line> table(byte[] file, @Nullable String charset, AssetDefinition asset) {
        return table(file, charset, TableForm.ofAsset(asset, Sender.PROGRAM));
    }

    private static List<Line> table(byte[] file, @Nullable String charset, TableForm form) {
        try {
            return lines(sheet(file, charset, form));
        } catch (SheetException e) {
            throw ProblemException.malformed(e.fault().message());
        }
    }

    static Sheet sheet(byte[] file, @Nullable String charset, TableForm form) {
        // One more row may be the total.
        return Sheet.read(file, charset, Payout.MAX_LINES + 1, form);
    }

    static boolean hasTotal(Sheet sheet) {
        return sheet.rows().size() > 1 && sheet.rows().getLast().isTotal();
    }

    /** One line for each row. The total has one only if it is wrong. */
    static List<Line> lines(Sheet sheet) {
        List<Sheet.Row> payments = sheet.rows().subList(0, sheet.rows().size() - (hasTotal(sheet) ? 1 : 0));
        requireFewEnough(payments.size());
        List<Line> lines = new ArrayList<>();
        payments.forEach(row -> lines.add(line(sheet, row)));
        if (hasTotal(sheet) && lines.stream().allMatch(line -> line.problem() == null)) {
            wrongTotal(sheet, payments).ifPresent(lines::add);
        }
        return lines;
    }

    /** Passes each line to a reader. If it refuses some, the problem names all of them. */
    static void readEach(List<Line> lines, Consumer<PaymentBodies.NewTransfer> reader) {
        if (lines.isEmpty()) {
            throw ProblemException.malformed("the payout has no lines");
        }
        requireFewEnough(lines.size());
        NavigableMap<Integer, String> wrong = new TreeMap<>();
        for (int number = 0; number < lines.size(); number++) {
            Line line = lines.get(number);
            try {
                if (line.problem() != null) {
                    throw ProblemException.malformed(line.problem().message());
                }
                reader.accept(line.transfer());
            } catch (ProblemException e) {
                wrong.put(number, String.valueOf(e.getMessage()));
            }
        }
        if (!wrong.isEmpty()) {
            String named = wrong.entrySet().stream()
                    .limit(MAX_NAMED)
                    .map(each -> lines.get(each.getKey()).place(each.getKey()) + ": " + each.getValue())
                    .collect(Collectors.joining("; "));
            throw new ProblemException(WalletProblem.INVALID_LINES
                    .problem(wrong.size() + " of " + lines.size() + " lines are wrong, and nothing was accepted; "
                            + named + (wrong.size() > MAX_NAMED ? "; and more" : ""))
                    .inOperation(wrong.firstKey(), wrong.get(wrong.firstKey())));
        }
    }

    /** A refusal of one line, with the place of that line in its detail. Empty for any other refusal. */
    static Optional<RuntimeException> placed(Problem problem, List<Line> lines) {
        return Optional.ofNullable(problem.operation())
                .map(position -> new ProblemException(
                        problem.withDetail(lines.get(position).place(position) + ": " + problem.cause())));
    }

    static void requireFewEnough(int lines) {
        if (lines > Payout.MAX_LINES) {
            throw new ProblemException(
                    WalletProblem.TOO_MANY_LINES, "a payout has at most " + Payout.MAX_LINES + " lines: split it");
        }
    }

    static Line line(Sheet sheet, Sheet.Row row) {
        if (row.problem() != null) {
            return Line.wrong(row.line(), row.problem());
        }
        try {
            return new Line(transfer(sheet, row), row.line(), null);
        } catch (SheetException e) {
            return Line.wrong(row.line(), e.fault());
        }
    }

    private static PaymentBodies.NewTransfer transfer(Sheet sheet, Sheet.Row row) {
        boolean ofCoins = sheet.form().kind() == TableKind.COINS;
        if (row.cells().containsKey(Columns.AMOUNT) && row.cells().containsKey(Columns.COINS)) {
            String units = sheet.heading(Columns.AMOUNT);
            String whole = sheet.heading(Columns.COINS);
            throw Kind.TWO_AMOUNTS.refusal("give `" + units + "` or `" + whole + "`, not both", units, whole);
        }
        if (!ofCoins && row.cells().containsKey(Columns.FEE)) {
            String heading = sheet.heading(Columns.FEE);
            throw Kind.FEE_OF_ASSET.refusal(
                    "a line of an asset has no fee: remove the column `" + heading + "`", heading);
        }
        String recipient = recipient(row);
        if (recipient.isEmpty()) {
            throw Kind.NO_RECIPIENT.refusal("the cell of `" + sheet.heading(Columns.RECIPIENT) + "` is empty");
        }
        WrittenAmount amount = amount(sheet, row);
        WrittenAmount fee = sheet.amount(row, Columns.FEE);
        PaymentBodies.NewTransfer transfer = PaymentBodies.NewTransfer.of(
                recipient,
                amount.inCoins() ? null : mon(amount),
                amount.inCoins() ? JsonNodeFactory.instance.textNode(amount.number()) : null,
                fee == null ? null : mon(fee),
                sheet.cell(row, Columns.MEMO, PayoutReader::memo));
        return ofCoins ? transfer : transfer.ofAsset(sheet.cell(row, Columns.LAST_DAY, WrittenDay::read));
    }

    static String recipient(Sheet.Row row) {
        return AROUND.matcher(row.cells().getOrDefault(Columns.RECIPIENT, "")).replaceAll("");
    }

    private static String memo(String cell) {
        try {
            return RequestReader.memo(cell);
        } catch (ProblemException e) {
            int bytes = cell.getBytes(StandardCharsets.UTF_8).length;
            throw (bytes > Memo.MAX_BYTES ? Kind.LONG_MEMO : Kind.OTHER).refusal(String.valueOf(e.getMessage()), bytes);
        }
    }

    /** A total that differs from the sum shows that a row is missing or was misread. */
    private static Optional<Line> wrongTotal(Sheet sheet, List<Sheet.Row> payments) {
        Sheet.Row total = sheet.rows().getLast();
        BigDecimal sum = payments.stream().map(row -> quantity(sheet, row)).reduce(BigDecimal.ZERO, BigDecimal::add);
        try {
            if (quantity(sheet, total).compareTo(sum) == 0) {
                return Optional.empty();
            }
        } catch (SheetException e) {
            return Optional.of(Line.wrong(total.line(), e.fault()));
        }
        String right =
                sum.stripTrailingZeros().toPlainString() + " " + sheet.form().symbol();
        return Optional.of(Line.wrong(
                total.line(), Kind.WRONG_TOTAL.fault("the total is not the sum of the lines, " + right, right)));
    }

    /** The coins or the quantity of a row. */
    static BigDecimal quantity(Sheet sheet, Sheet.Row row) {
        int decimals = sheet.form().decimals();
        return amount(sheet, row).units(decimals).movePointLeft(decimals).stripTrailingZeros();
    }

    private static WrittenAmount amount(Sheet sheet, Sheet.Row row) {
        String column = sheet.amountColumn(row);
        WrittenAmount amount = sheet.amount(row, column);
        if (amount == null) {
            throw Kind.NO_AMOUNT.refusal("the cell of `" + sheet.heading(column) + "` is empty: write a number");
        }
        return amount;
    }

    private static JsonNode mon(WrittenAmount amount) {
        return JsonNodeFactory.instance.numberNode(amount.mon().toBigIntegerExact());
    }
}
