package dev.rensa.wallet.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.wallet.sheet.SavedText;
import dev.rensa.wallet.sheet.Sheet;
import dev.rensa.wallet.sheet.SheetException;
import dev.rensa.wallet.sheet.WrittenNumber;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Payout;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses payouts and reports the error of each invalid line. */
final class PayoutReader {

    /** Maximum number of invalid lines that a response lists. The rest are only counted. */
    private static final int MAX_NAMED = 20;

    private static final Sheet.Columns COLUMNS = new Sheet.Columns(
            "recipient",
            Set.of("recipient", "amount", "coins", "memo", "fee"),
            Pattern.compile("\\b[a-z]{1,30}1[02-9ac-hj-np-z]{50,}", Pattern.CASE_INSENSITIVE));

    /** Invisible white space that web pages and spreadsheets leave around an address. */
    private static final Pattern AROUND = Pattern.compile("^[\\p{Z}\\p{Cf}\\s]+|[\\p{Z}\\p{Cf}\\s]+$");

    private static final Pattern NO_FRACTION = Pattern.compile("\\.0+$");

    private PayoutReader() {}

    /**
     * A line of a payout.
     *
     * @param textLine number of its line in a text, counted from 1; 0 if it came as JSON
     * @param problem why it cannot be read, if so
     */
    record Line(
            Requests.NewTransfer transfer,
            long textLine,
            @Nullable String problem) {
        static Line of(Requests.NewTransfer transfer) {
            return new Line(transfer, 0, null);
        }

        private static Line wrong(long textLine, String problem) {
            return new Line(Requests.NewTransfer.of(null, null, null), textLine, problem);
        }
    }

    /**
     * Parses a table with a header row, in RFC 4180 format or as spreadsheets save it.
     *
     * @param charset name of its encoding, if the sender gave one
     */
    static List<Line> csv(byte[] text, @Nullable String charset) {
        try {
            Sheet sheet = Sheet.read(SavedText.decode(text, charset), COLUMNS, Payout.MAX_LINES);
            requireFewEnough(sheet.rows().size());
            return sheet.rows().stream()
                    .map(row -> line(row, sheet.separator()))
                    .toList();
        } catch (SheetException e) {
            throw ApiProblem.malformed(String.valueOf(e.getMessage()));
        }
    }

    /** Checks every line before any is accepted. */
    static List<Order> orders(List<Line> lines, Function<Requests.NewTransfer, Order> reader) {
        if (lines.isEmpty()) {
            throw ApiProblem.malformed("the payout has no lines");
        }
        requireFewEnough(lines.size());
        List<Order> orders = new ArrayList<>(lines.size());
        List<String> wrong = new ArrayList<>();
        for (int number = 0; number < lines.size(); number++) {
            Line line = lines.get(number);
            try {
                if (line.problem() != null) {
                    throw ApiProblem.malformed(line.problem());
                }
                orders.add(reader.apply(line.transfer()));
            } catch (ApiProblem e) {
                wrong.add("line " + number + ": " + e.getMessage()
                        + (line.textLine() == 0 ? "" : " (line " + line.textLine() + " of the text)"));
            }
        }
        if (!wrong.isEmpty()) {
            throw new ApiProblem(
                    422,
                    "invalid-lines",
                    wrong.size() + " of " + lines.size() + " lines are wrong, and nothing was accepted; "
                            + String.join("; ", wrong.subList(0, Math.min(wrong.size(), MAX_NAMED)))
                            + (wrong.size() > MAX_NAMED ? "; and more" : ""));
        }
        return orders;
    }

    /** Distinguishes a repeated payout from a different one. */
    static String hash(List<String> lines) {
        MessageDigest digest = Sha256.newDigest();
        lines.forEach(line -> digest.update((line + "\n").getBytes(StandardCharsets.UTF_8)));
        return HexFormat.of().formatHex(digest.digest());
    }

    private static void requireFewEnough(int lines) {
        if (lines > Payout.MAX_LINES) {
            throw new ApiProblem(
                    400, "too-many-lines", "a payout has at most " + Payout.MAX_LINES + " lines: split it");
        }
    }

    private static Line line(Sheet.Row row, char separator) {
        if (row.problem() != null) {
            return Line.wrong(row.line(), row.problem());
        }
        String recipient = row.cells().get("recipient");
        String coins = row.cells().get("coins");
        try {
            Requests.NewTransfer transfer = Requests.NewTransfer.of(
                    recipient == null ? null : AROUND.matcher(recipient).replaceAll(""),
                    mon(row, "amount"),
                    coins == null
                            ? null
                            : JsonNodeFactory.instance.textNode(WrittenNumber.read(coins, separator == ',')),
                    mon(row, "fee"),
                    row.cells().get("memo"));
            return new Line(transfer, row.line(), null);
        } catch (SheetException e) {
            return Line.wrong(row.line(), String.valueOf(e.getMessage()));
        }
    }

    /** A number of mon, which programs may write with a decimal: 500.0. */
    private static @Nullable JsonNode mon(Sheet.Row row, String column) {
        String cell = row.cells().get(column);
        if (cell == null) {
            return null;
        }
        String number = NO_FRACTION.matcher(WrittenNumber.read(cell, false)).replaceAll("");
        return number.contains(".")
                ? JsonNodeFactory.instance.numberNode(new BigDecimal(number))
                : JsonNodeFactory.instance.numberNode(new BigInteger(number));
    }
}
