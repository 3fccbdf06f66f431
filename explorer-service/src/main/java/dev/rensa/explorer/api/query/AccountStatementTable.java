package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.query.AccountStatements.Sheet;
import dev.rensa.explorer.api.view.AccountStatementInfo;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.books.StatementTable;
import dev.rensa.service.http.ProblemException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;

/** An account's statement for a spreadsheet: the file that a wallet with only this account exports. For one response. */
public final class AccountStatementTable {

    private final AccountStatements statements;
    private final EntryChoice choice;
    private final int pageSize;
    private final Sheet first;

    /** Reads the first page, so that a refusal comes before the response begins. */
    public AccountStatementTable(AccountStatements statements, String address, EntryChoice choice, int pageSize) {
        this.statements = statements;
        this.choice = choice;
        this.pageSize = pageSize;
        this.first = statements.sheet(address, choice, null, pageSize);
    }

    public AccountStatementInfo firstPage() {
        return first.info();
    }

    /** Writes page by page. A table that would be wrong or too long ends with an exception and without a closing balance. */
    public void write(OutputStream out) throws IOException {
        AccountStatementInfo start = first.info();
        BookPeriod asked = choice.period();
        BookPeriod period = new BookPeriod(
                Objects.requireNonNullElse(start.fromMillis(), asked.fromMillis()), asked.untilMillis(), asked.zone());
        StatementTable table = new StatementTable(
                out, first.style(), period, start.opening(), Objects.requireNonNull(start.openingHeld()));
        long rows = 0;
        Sheet page = first;
        while (true) {
            for (StatementRows.Row row : page.rows()) {
                table.add(row.dated().atMillis(), 0, row.dated().posting());
            }
            rows += page.rows().size();
            String next = page.info().next();
            if (next == null) {
                break;
            }
            if (rows > CsvTable.MAX_ROWS) {
                throw new ProblemException(
                        ExplorerProblem.OUT_OF_RANGE,
                        "The statement has more than " + CsvTable.MAX_ROWS + " rows. Choose a shorter period.");
            }
            page = statements.sheet(start.address(), choice, next, pageSize);
        }
        if (table.balance() != page.info().closing()) {
            throw AccountStatements.changedMeanwhile();
        }
        table.finish(page.lastMillis());
    }
}
