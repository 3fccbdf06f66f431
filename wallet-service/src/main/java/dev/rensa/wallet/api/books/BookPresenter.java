package dev.rensa.wallet.api.books;

import dev.rensa.service.books.Posting;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.CsvTable;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.books.BookEnd;
import dev.rensa.wallet.books.BookSubject;
import dev.rensa.wallet.books.Books;
import dev.rensa.wallet.books.StatementCursor;
import dev.rensa.wallet.books.StatementPage;
import dev.rensa.wallet.books.StatementRow;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts the figures of one subject to JSON and CSV. */
final class BookPresenter {

    private final Presenter presenter;
    private final BookSubject subject;
    private final @Nullable String asset;
    private final String symbol;
    private final int decimals;

    BookPresenter(Presenter presenter, BookSubject subject, String coinSymbol) {
        AssetDefinition definition = subject.asset();
        this.presenter = presenter;
        this.subject = subject;
        this.asset = definition == null ? null : definition.id().toHex();
        this.symbol = definition == null ? coinSymbol : definition.symbol();
        this.decimals = definition == null ? Amount.COIN_DECIMALS : definition.decimals();
    }

    BookViews.WalletBalanceView balance(Books.Balance balance) {
        return new BookViews.WalletBalanceView(
                subject.wallet().value(),
                subject.account(),
                asset,
                symbol,
                decimals,
                balance.amount(),
                CsvTable.decimal(balance.amount(), decimals),
                balance.end().height(),
                balance.end().timeMillis(),
                balance.end().isSettled());
    }

    BookViews.WalletStatementView statement(BookPeriod period, StatementPage page, StatementLabels labels) {
        StatementCursor next = page.next();
        return new BookViews.WalletStatementView(
                subject.wallet().value(),
                subject.account(),
                asset,
                symbol,
                decimals,
                period.zone().equals(ZoneOffset.UTC) ? "UTC" : period.zone().getId(),
                period.hasStart() ? period.fromMillis() : null,
                page.end().timeMillis(),
                page.end().isSettled(),
                amount(page.opening()),
                amount(page.closing()),
                page.rows().stream()
                        .map(row -> row(row, labels.of(row.posting())))
                        .toList(),
                next == null ? null : next.toText());
    }

    String fileName(BookPeriod period, BookEnd end) {
        LocalDate last = LocalDate.ofInstant(Instant.ofEpochMilli(lastMillis(period, end)), period.zone());
        return "statement-" + symbol + "-" + last;
    }

    /**
     * Writes a statement page by page. The closing balance is the last row, so a table that was cut off shows it.
     *
     * @param following reads the page after a cursor
     * @param labelling names the rows of a page
     */
    void write(
            OutputStream out,
            BookPeriod period,
            StatementPage first,
            Function<StatementCursor, StatementPage> following,
            Function<StatementPage, StatementLabels> labelling)
            throws IOException {
        CsvTable table = new CsvTable(
                out,
                "time",
                "kind",
                "amount",
                "balance",
                "symbol",
                "memo",
                "counterparty",
                "account",
                "last_day",
                "height",
                "transaction",
                "shown_as",
                "shown_memo");
        (period.hasStart() ? table.time(period.fromMillis(), period.zone()) : table.empty(1)).text("opening");
        endBalanceRow(table, first.opening());
        StatementPage page = first;
        while (page != null) {
            StatementLabels labels = labelling.apply(page);
            for (StatementRow row : page.rows()) {
                write(table, row(row, labels.of(row.posting())), period.zone());
            }
            StatementCursor next = page.next();
            page = next == null ? null : following.apply(next);
        }
        table.time(lastMillis(period, first.end()), period.zone()).text("closing");
        endBalanceRow(table, first.closing());
        table.flush();
    }

    /** People expect the last day of the period, and not the midnight after it. */
    private static long lastMillis(BookPeriod period, BookEnd end) {
        return Math.min(end.timeMillis(), period.untilMillis() - 1);
    }

    private void endBalanceRow(CsvTable table, long balance) throws IOException {
        table.empty(1).amount(balance, decimals).text(symbol).empty(8).endRow();
    }

    private void write(CsvTable table, BookViews.StatementRowView row, ZoneId zone) throws IOException {
        table.time(row.atMillis(), zone).text(row.kind());
        table.amount(row.amount(), decimals)
                .amount(row.balance().amount(), decimals)
                .text(symbol);
        table.text(row.memo()).text(row.counterparty()).number((long) row.account());
        table.text(row.lastDay()).number(row.height()).text(row.transactionId());
        table.text(row.shownAs()).text(row.shownMemo()).endRow();
    }

    private BookViews.StatementRowView row(StatementRow row, OperationLabel label) {
        Posting posting = row.posting();
        PublicKey other = posting.counterparty();
        TransactionId transaction = posting.transaction();

        return new BookViews.StatementRowView(
                row.atMillis(),
                posting.kind().code(),
                row.account(),
                posting.amount(),
                CsvTable.decimal(posting.amount(), decimals),
                amount(row.balance()),
                other == null ? null : presenter.address(other),
                posting.memo(),
                posting.book().lastDay().toText(),
                row.height(),
                transaction == null ? null : transaction.toHex(),
                label.name(),
                label.memo());
    }

    private BookViews.BookAmountView amount(long amount) {
        return new BookViews.BookAmountView(amount, CsvTable.decimal(amount, decimals));
    }
}
