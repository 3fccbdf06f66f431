package dev.rensa.wallet.api.books;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.OperationLabel;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.books.Posting;
import dev.rensa.service.books.StatementTable;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.books.BookEnd;
import dev.rensa.wallet.books.BookSubject;
import dev.rensa.wallet.books.Books;
import dev.rensa.wallet.books.StatementCursor;
import dev.rensa.wallet.books.StatementPage;
import dev.rensa.wallet.books.StatementRow;
import dev.rensa.wallet.entry.Entry;
import dev.rensa.wallet.listing.EarningMarks;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.LocalDate;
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
                amount(balance.held()),
                balance.end().height(),
                balance.end().timeMillis(),
                balance.end().isSettled());
    }

    BookViews.WalletStatementView statement(BookPeriod period, StatementPage page, EarningMarks earnings) {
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
                amount(page.openingHeld()),
                amount(page.closingHeld()),
                page.rows().stream()
                        .map(row -> row(row, earnings.marked(row.posting()).label()))
                        .toList(),
                next == null ? null : next.toText());
    }

    String fileName(BookPeriod period, BookEnd end) {
        LocalDate last = LocalDate.ofInstant(Instant.ofEpochMilli(lastMillis(period, end)), period.zone());
        return "statement-" + symbol + "-" + last;
    }

    /**
     * Writes a statement page by page.
     *
     * @param following reads the page after a cursor
     * @param labelling finds the earnings of a page
     */
    void write(
            OutputStream out,
            BookPeriod period,
            StatementPage first,
            Function<StatementCursor, StatementPage> following,
            Function<StatementPage, EarningMarks> labelling)
            throws IOException {
        StatementTable.Style style = new StatementTable.Style(symbol, decimals, presenter.prefix(), period.zone());
        StatementTable table = new StatementTable(out, style, period, first.opening(), first.openingHeld());
        StatementPage page = first;
        while (page != null) {
            EarningMarks earnings = labelling.apply(page);
            for (StatementRow row : page.rows()) {
                table.add(row.atMillis(), row.account(), earnings.marked(row.posting()));
            }
            StatementCursor next = page.next();
            page = next == null ? null : following.apply(next);
        }
        table.finish(lastMillis(period, first.end()));
    }

    /** People expect the last day of the period, and not the midnight after it. */
    private static long lastMillis(BookPeriod period, BookEnd end) {
        return Math.min(end.timeMillis(), period.untilMillis() - 1);
    }

    private BookViews.StatementRowView row(StatementRow row, OperationLabel label) {
        Posting posting = row.posting();
        PublicKey other = posting.counterparty();
        TransactionId transaction = posting.transaction();
        Hash hold = posting.hold();
        return new BookViews.StatementRowView(
                row.atMillis(),
                posting.kind().code(),
                row.account(),
                posting.amount(),
                CsvTable.decimal(posting.amount(), decimals),
                amount(row.balance()),
                CsvTable.decimal(posting.held(), decimals),
                amount(row.held()),
                CsvTable.decimal(posting.amount() + posting.held(), decimals),
                other == null ? null : presenter.address(other),
                posting.memo(),
                posting.book().lastDay().toText(),
                Entry.heightOf(posting),
                transaction == null ? null : transaction.toHex(),
                hold == null ? null : hold.toHex(),
                label.name(),
                label.memo());
    }

    private BookViews.BookAmountView amount(long amount) {
        return new BookViews.BookAmountView(amount, CsvTable.decimal(amount, decimals));
    }
}
