package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.sheet.Columns;
import dev.rensa.wallet.sheet.Sheet;
import dev.rensa.wallet.sheet.SheetException;
import dev.rensa.wallet.sheet.TableFault;
import dev.rensa.wallet.sheet.TableFault.Kind;
import dev.rensa.wallet.sheet.TableForm;
import dev.rensa.wallet.sheet.TableForm.Sender;
import dev.rensa.wallet.sheet.TableKind;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * How a table is read. Recipients stay as they are written, because they may be names.
 *
 * @param columns those that are read
 * @param titles skipped lines above the headings, which have a number
 * @param total the last row, if it was taken for the total
 * @param fault why the table has no lines; only for the page, because others get a refusal
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TablePreview(
        List<PreviewLine> lines,
        List<PreviewColumn> columns,
        List<String> ignoredColumns,
        List<Sheet.Title> titles,
        @Nullable PreviewLine total,
        @Nullable TableFault fault) {

    public record PreviewColumn(String heading, String readAs) {}

    /**
     * A row, or the reason why it cannot be paid.
     *
     * @param line in the file, counted from 1
     * @param quantity of coins or of the asset, as decimal text; 0 only with remarks
     * @param fee in mon
     * @param lastDay a date or {@code never}
     * @param name of a customer
     * @param problem the message of the fault
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PreviewLine(
            long line,
            String recipient,
            @Nullable String quantity,
            @Nullable String memo,
            @Nullable Long fee,
            @Nullable String lastDay,
            @Nullable String name,
            @Nullable String problem,
            @Nullable TableFault fault) {}

    static TablePreview of(byte[] file, @Nullable String charset, TableForm form) {
        try {
            return of(PayoutReader.sheet(file, charset, form));
        } catch (SheetException e) {
            if (form.sender() != Sender.PAGE) {
                throw ProblemException.malformed(e.fault().message());
            }
            return new TablePreview(List.of(), List.of(), List.of(), List.of(), null, e.fault());
        }
    }

    private static TablePreview of(Sheet sheet) {
        TableKind kind = sheet.form().kind();
        if (sheet.columns().stream()
                .map(Sheet.Column::name)
                .noneMatch(Set.of(Columns.COINS, Columns.AMOUNT)::contains)) {
            throw Kind.NO_AMOUNT_COLUMN.refusal("no column has the amounts: name it `" + kind.nameOf(Columns.COINS)
                    + "`. The headings are "
                    + sheet.columns().stream().map(Sheet.Column::heading).toList());
        }
        List<Sheet.Row> rows = sheet.rows();
        List<PayoutReader.Line> lines = PayoutReader.lines(sheet);
        return new TablePreview(
                IntStream.range(0, lines.size())
                        .mapToObj(index -> view(sheet, rows.get(index), lines.get(index)))
                        .toList(),
                sheet.columns().stream()
                        .filter(column -> !column.name().isEmpty())
                        .map(column -> new PreviewColumn(column.heading(), kind.nameOf(column.name())))
                        .toList(),
                sheet.ignored(),
                sheet.titles(),
                PayoutReader.hasTotal(sheet)
                        ? view(sheet, rows.getLast(), PayoutReader.line(sheet, rows.getLast()))
                        : null,
                null);
    }

    private static PreviewLine view(Sheet sheet, Sheet.Row row, PayoutReader.Line line) {
        String recipient = PayoutReader.recipient(row);
        TableFault fault = line.problem() == null && sheet.form().kind() == TableKind.CUSTOMERS
                ? faultOfCustomer(sheet, row)
                : line.problem();
        if (fault != null) {
            return new PreviewLine(row.line(), recipient, null, null, null, null, null, fault.message(), fault);
        }
        JsonNode fee = line.transfer().fee();
        return new PreviewLine(
                row.line(),
                recipient,
                PayoutReader.quantity(sheet, row).toPlainString(),
                line.transfer().memo(),
                fee == null ? null : fee.longValue(),
                line.transfer().lastDay(),
                row.cells().get(Columns.NAME),
                null,
                null);
    }

    /** The customer becomes the reference of a wallet, and also its label if there is no name. */
    private static @Nullable TableFault faultOfCustomer(Sheet sheet, Sheet.Row row) {
        String customer = PayoutReader.recipient(row);
        String name = row.cells().get(Columns.NAME);
        if (row.isTotal()) {
            return Kind.OTHER.fault("the line has a total (`" + customer + "`), and no customer: remove it");
        }
        int longest = name == null ? Wallet.MAX_LABEL_LENGTH : Wallet.MAX_REFERENCE_LENGTH;
        TableFault fault = faultOfName(customer, longest, sheet.heading(Columns.RECIPIENT));
        return fault != null || name == null
                ? fault
                : faultOfName(name, Wallet.MAX_LABEL_LENGTH, sheet.heading(Columns.NAME));
    }

    private static @Nullable TableFault faultOfName(String text, int longest, String heading) {
        return WalletInputs.isName(text, longest)
                ? null
                : Kind.OTHER
                        .fault("a cell has at most " + longest + " characters, and no line break or control character")
                        .under(heading);
    }
}
