package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.problem.ExplorerProblem;
import dev.rensa.explorer.api.view.AccountStatementInfo;
import dev.rensa.explorer.api.view.HoldViews;
import dev.rensa.explorer.index.AccountEntry;
import dev.rensa.explorer.index.AccountHistory;
import dev.rensa.explorer.index.AssetLookups;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.EntryFilter;
import dev.rensa.explorer.index.IndexedAsset;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.books.StatementTable;
import dev.rensa.service.http.ProblemException;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Past balances and statements of accounts, from the index. Time ends at the index's tip, also for expiry. */
@ApplicationScoped
public class AccountStatements {

    /** Maximum number of rows of one response. */
    public static final int PAGE = 1_000;

    private final AccountHistory history;
    private final AssetLookups lots;
    private final ChainQueries queries;
    private final ChainReader chain;
    private final AssetReader assets;

    /** A point in the ledger: after a block, and after the lots have expired whose last day is over at a time. */
    private record Moment(long height, long timeMillis) {}

    /** One balance of one account; without an asset, its coins. */
    private record Book(Genesis genesis, PublicKey key, Optional<AssetDefinition> asset) {

        String address() {
            return new Address(genesis.addressPrefix(), key).toString();
        }

        @Nullable
        String id() {
            return asset.map(it -> it.id().toHex()).orElse(null);
        }

        String symbol() {
            return asset.map(AssetDefinition::symbol).orElse(genesis.coinSymbol());
        }

        boolean has(DatedPosting dated) {
            return asset.map(AssetDefinition::id)
                    .equals(Optional.ofNullable(dated.posting().book().asset()));
        }

        int decimals() {
            return asset.map(AssetDefinition::decimals).orElse(Amount.COIN_DECIMALS);
        }
    }

    AccountStatements(
            AccountHistory history, AssetLookups lots, ChainQueries queries, ChainReader chain, AssetReader assets) {
        this.history = history;
        this.lots = lots;
        this.queries = queries;
        this.chain = chain;
        this.assets = assets;
    }

    /** The balance at the end of a date, after a block, or else now. */
    public AccountStatementInfo.PastBalanceInfo balance(
            String address, @Nullable String asset, @Nullable String at, @Nullable Long height, @Nullable String zone) {
        if (at != null && height != null) {
            throw ProblemException.malformed("give `at` or `height`, not both");
        }
        Book book = book(address, asset);
        ZoneId place = BookPeriod.parseZone(zone);
        Moment moment = height != null
                ? after(height)
                : before(at == null ? BookPeriod.NO_END : BookPeriod.parseAt(at, place), after(chain.tipHeight()));
        long amount = balance(book, moment);
        return new AccountStatementInfo.PastBalanceInfo(
                book.address(),
                book.id(),
                book.symbol(),
                amount,
                CsvTable.decimal(amount, book.decimals()),
                moment.height());
    }

    /**
     * A statement with its first rows, or with the following ones.
     *
     * @param after {@code next} of the previous page
     */
    public AccountStatementInfo statement(String address, EntryChoice choice, @Nullable String after, int limit) {
        return sheet(address, choice, after, limit).info();
    }

    /**
     * A page of a statement, with the postings behind its rows.
     *
     * @param lastMillis the last millisecond that the statement covers
     */
    record Sheet(
            AccountStatementInfo info, List<StatementRows.Row> rows, StatementTable.Style style, long lastMillis) {}

    Sheet sheet(String address, EntryChoice choice, @Nullable String after, int limit) {
        Book book = book(address, choice.asset());
        BookPeriod period = choice.period();
        Moment tip = after(chain.tipHeight());
        Long fromMillis = period.hasStart()
                ? Long.valueOf(period.fromMillis())
                : chain.windowStartMillis().map(it -> it + 1).orElse(null);
        Moment start = before(fromMillis == null ? period.fromMillis() : fromMillis, tip);
        Moment end = before(period.untilMillis(), tip);
        StatementCursor cursor = after == null ? new StatementCursor(start.height(), 0) : resumed(after, start, end);
        Moment first = cursor.height() == start.height() ? start : after(cursor.height());
        Page page = page(book, first, end, cursor.skipped(), limit);
        String prefix = book.genesis().addressPrefix();
        StatementRowViews views = new StatementRowViews(prefix, new HoldViews(queries));
        AccountStatementInfo info = new AccountStatementInfo(
                book.address(),
                book.id(),
                book.symbol(),
                book.decimals(),
                fromMillis,
                period.hasEnd() ? period.untilMillis() : null,
                period.zone().equals(ZoneOffset.UTC) ? "UTC" : period.zone().getId(),
                period.untilMillis() <= tip.timeMillis(),
                end.height(),
                balance(book, start),
                balance(book, end),
                page.rows().stream().map(views::of).toList(),
                page.next().map(StatementCursor::toText).orElse(null),
                after == null ? held(book, start) : null,
                after == null ? held(book, end) : null);
        return new Sheet(
                info,
                page.rows(),
                new StatementTable.Style(book.symbol(), book.decimals(), prefix, period.zone()),
                Math.min(end.timeMillis(), period.untilMillis() - 1));
    }

    private record Page(List<StatementRows.Row> rows, Optional<StatementCursor> next) {}

    /** Goes through whole blocks until the page is full, or until it has seen as many entries as it may have rows. */
    private Page page(Book book, Moment first, Moment end, long skipped, int limit) {
        AccountPostings postings = new AccountPostings(book.key(), queries);
        StatementRows rows = opening(book, postings, first, end, skipped, limit);
        EntryFilter filter = book.asset()
                .map(it -> EntryFilter.ofAsset(it.symbol()))
                .orElse(EntryFilter.COINS)
                .between(first.height() + 1, end.height());
        long full = skipped + limit;
        StatementCursor cut = new StatementCursor(first.height(), full);
        Moment last = end;
        long height = first.height();
        int seen = 0;
        for (Iterator<AccountEntry> entries = changes(book, filter); entries.hasNext(); seen++) {
            AccountEntry entry = entries.next();
            if (seen > 0 && entry.height() > height) {
                rows.endBlock();
                if (rows.count() >= full || (seen >= limit && rows.count() >= skipped)) {
                    last = after(height);
                    break;
                }
                cut = new StatementCursor(height, full - rows.count());
            }
            height = entry.height();
            postings.of(entry).stream().filter(book::has).forEach(rows::add);
        }
        List<StatementRows.Row> listed = rows.finish(last.timeMillis());
        if (rows.balance() != balance(book, last)) {
            throw changedMeanwhile();
        }
        if (rows.count() < skipped) {
            throw invalidCursor();
        }
        if (rows.count() > full) {
            return new Page(listed, Optional.of(cut));
        }
        return new Page(listed, last.equals(end) ? Optional.empty() : Optional.of(new StatementCursor(height, 0)));
    }

    /** Reads the entries only when they are needed. */
    private Iterator<AccountEntry> changes(Book book, EntryFilter filter) {
        return Stream.iterate(
                        history.oldestChanges(book.key(), filter, AccountHistory.START, AccountHistory.PAGE),
                        page -> !page.entries().isEmpty(),
                        page -> page.entries().size() < AccountHistory.PAGE
                                ? new AccountHistory.Page(List.of(), page.last())
                                : history.oldestChanges(book.key(), filter, page.last(), AccountHistory.PAGE))
                .flatMap(page -> page.entries().stream())
                .iterator();
    }

    private StatementRows opening(
            Book book, AccountPostings postings, Moment first, Moment end, long skipped, int limit) {
        boolean withGenesis = first.height() < 0 && end.height() >= 0;
        Moment from = withGenesis ? after(0) : first;
        List<DatedPosting> expiries = from.height() < 0
                ? List.of()
                : book.asset()
                        .map(it -> postings.expiries(lots, it, from.timeMillis(), end.timeMillis()))
                        .orElse(List.of());
        StatementRows rows = new StatementRows(balance(book, first), expiries, skipped, limit);
        if (withGenesis) {
            postings.of(book.genesis(), from.timeMillis()).stream()
                    .filter(book::has)
                    .forEach(rows::add);
        }
        return rows;
    }

    /** A statement takes several queries. One that does not add up is never shown. */
    static ProblemException changedMeanwhile() {
        return new ProblemException(
                ExplorerProblem.INDEX_UNAVAILABLE, "The chain changed while the statement was read. Ask again.");
    }

    private long balance(Book book, Moment moment) {
        long balance = moment.height() < 0
                ? 0
                : book.asset()
                        .map(it -> lots.balance(book.key(), it, moment.height(), moment.timeMillis()))
                        .orElseGet(() -> history.balance(book.key(), moment.height()));
        // This comes last, because the window may have moved meanwhile.
        chain.requireKept(moment.height());
        return balance;
    }

    private long held(Book book, Moment moment) {
        long held =
                moment.height() < 0 ? 0 : history.held(book.key(), book.asset().orElse(null), moment.height());
        chain.requireKept(moment.height());
        return held;
    }

    private static StatementCursor resumed(String after, Moment start, Moment end) {
        StatementCursor cursor = StatementCursor.parse(after);
        long lowest = cursor.skipped() == 0 ? start.height() + 1 : start.height();
        if (cursor.height() < lowest || cursor.height() > end.height()) {
            throw invalidCursor();
        }
        return cursor;
    }

    private static ProblemException invalidCursor() {
        return new ProblemException(
                ExplorerProblem.INVALID_CURSOR, "after must be the `next` value of a statement of the same period.");
    }

    private Moment after(long height) {
        return new Moment(height, chain.blockAt(height).timestampMillis());
    }

    private Moment before(long timeMillis, Moment tip) {
        if (timeMillis > tip.timeMillis()) {
            chain.requirePresent();
        }
        return new Moment(
                Math.min(queries.heightBefore(timeMillis), tip.height()), Math.min(timeMillis, tip.timeMillis()));
    }

    private Book book(String address, @Nullable String asset) {
        Genesis genesis = chain.cursor().genesis();
        if (EntryChoice.ALL.equals(asset)) {
            throw ProblemException.malformed(
                    "a balance is in one unit: set `asset` to a symbol, or leave it out for the coin");
        }
        return new Book(
                genesis,
                Inputs.account(address, genesis.addressPrefix()),
                assets.unlessCoin(asset).map(IndexedAsset::definition));
    }
}
