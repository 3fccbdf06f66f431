package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.AccountStatementInfo;
import dev.rensa.explorer.api.view.AccountStatementInfo.StatementRowInfo;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** An account's statement for a spreadsheet: the opening balance, the rows, and the closing balance. */
@ApplicationScoped
public class AccountStatementTable {

    private final AccountStatements statements;

    AccountStatementTable(AccountStatements statements) {
        this.statements = statements;
    }

    /**
     * Writes page by page. A table that would be wrong or too long ends with an exception and without a closing balance.
     *
     * @param first the first page, which the caller reads before the response begins
     */
    public void write(AccountStatementInfo first, EntryChoice choice, OutputStream out) throws IOException {
        CsvTable table = new CsvTable(
                out,
                "time",
                "kind",
                "asset",
                "amount",
                "fee",
                "balance",
                "counterparty",
                "memo",
                "last_day",
                "transaction",
                "height",
                "shown_as",
                "shown_memo");
        ZoneId zone = ZoneId.of(first.zone());
        writeBalance(table, first, "opening", first.fromMillis(), first.opening());
        long balance = first.opening();
        long rows = 0;
        AccountStatementInfo page = first;
        while (true) {
            for (StatementRowInfo row : page.rows()) {
                balance += row.change();
                OperationLabel label = OperationLabel.of(row.kind(), row.memo());
                table.time(row.timeMillis(), zone)
                        .text(row.kind())
                        .text(page.symbol())
                        .amount(row.change() + row.fee(), page.decimals())
                        .amount(-row.fee(), page.decimals())
                        .amount(balance, page.decimals())
                        .text(row.counterparty())
                        .text(row.memo())
                        .text(row.lastDay())
                        .text(row.transaction())
                        .number(row.height())
                        .text(label.name())
                        .text(label.memo())
                        .endRow();
            }
            rows += page.rows().size();
            if (page.next() == null) {
                break;
            }
            if (rows > CsvTable.MAX_ROWS) {
                throw new ProblemException(
                        ExplorerProblem.OUT_OF_RANGE,
                        "The statement has more than " + CsvTable.MAX_ROWS + " rows. Choose a shorter period.");
            }
            page = statements.statement(first.address(), choice, page.next(), AccountStatements.PAGE);
        }
        if (balance != page.closing()) {
            throw AccountStatements.changedMeanwhile();
        }
        Long until = page.untilMillis();
        writeBalance(table, page, "closing", until != null && page.closed() ? Long.valueOf(until - 1) : null, balance);
        table.flush();
    }

    private static void writeBalance(
            CsvTable table, AccountStatementInfo statement, String kind, @Nullable Long timeMillis, long balance)
            throws IOException {
        (timeMillis == null ? table.empty(1) : table.time(timeMillis, ZoneId.of(statement.zone())))
                .text(kind)
                .text(statement.symbol())
                .empty(2)
                .amount(balance, statement.decimals())
                .empty(7)
                .endRow();
    }
}
