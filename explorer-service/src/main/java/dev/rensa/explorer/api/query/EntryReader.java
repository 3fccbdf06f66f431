package dev.rensa.explorer.api.query;

import dev.rensa.explorer.api.view.AccountEntries;
import dev.rensa.explorer.api.view.AccountEntries.Line;
import dev.rensa.explorer.api.view.ChainViews;
import dev.rensa.explorer.index.AccountEntry;
import dev.rensa.explorer.index.AccountHistory;
import dev.rensa.explorer.index.AssetLookups;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.explorer.index.EntryFilter;
import dev.rensa.explorer.index.IndexCursor;
import dev.rensa.explorer.index.IndexedAsset;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.EntryKind;
import dev.rensa.service.books.Posting;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The entries of an account in all assets, newest first, for its page. */
@ApplicationScoped
public class EntryReader {

    /** A filter can leave a transaction without a line. A page then reads on, up to so many times. */
    private static final int MAX_READS = 20;

    /** The order of a statement. An expiry has no height, and follows the blocks of its day. */
    private static final Comparator<Placed> OLDEST_FIRST = Comparator.<Placed>comparingLong(
                    it -> it.line().timeMillis())
            .thenComparingLong(it -> Objects.requireNonNullElse(it.line().height(), Long.MAX_VALUE))
            .thenComparing(Placed::endsBlock);

    private final AccountHistory history;
    private final AssetLookups lots;
    private final ChainQueries queries;
    private final ChainReader chain;
    private final AccountReader accounts;
    private final AssetReader assets;

    private record Placed(Line line, boolean endsBlock) {}

    EntryReader(
            AccountHistory history,
            AssetLookups lots,
            ChainQueries queries,
            ChainReader chain,
            AccountReader accounts,
            AssetReader assets) {
        this.history = history;
        this.lots = lots;
        this.queries = queries;
        this.chain = chain;
        this.accounts = accounts;
        this.assets = assets;
    }

    /**
     * A page. It has whole transactions, and what has expired between them.
     *
     * @param after {@code next} of the previous page, absent for the first page
     */
    public AccountEntries entries(String address, EntryChoice choice, @Nullable String after) {
        IndexCursor cursor = chain.cursor();
        PublicKey key = Inputs.account(address, cursor.genesis().addressPrefix());
        Lines lines = new Lines(cursor, key, accounts.filter(choice));
        long start = AccountReader.place(after);
        long before = start;
        boolean hasMore = true;
        for (int read = 0; hasMore && read < MAX_READS && lines.found.size() < AccountReader.PAGE; read++) {
            AccountHistory.Page page = lines.hasAllAssets()
                    ? history.page(key, lines.filter, before, AccountReader.PAGE)
                    : history.newestChanges(key, lines.filter, before, AccountReader.PAGE);
            page.entries().forEach(lines::add);
            before = page.last();
            hasMore = page.entries().size() == AccountReader.PAGE;
        }
        BookPeriod period = choice.period();
        long oldestMillis = timeOf(queries.oldestHeight());
        if (lines.filter.assets()) {
            long from = hasMore ? timeOf(AccountHistory.heightOf(before)) : Math.max(oldestMillis, period.fromMillis());
            long until =
                    Math.min(timeOf(Math.min(AccountHistory.heightOf(start), cursor.height())), period.untilMillis());
            addExpiries(lines, address, from, until);
        }
        if (!hasMore && queries.oldestHeight() == 0 && period.contains(oldestMillis)) {
            lines.add("genesis", lines.postings.of(cursor.genesis(), oldestMillis));
        }
        return new AccountEntries(lines.newestFirst(), hasMore ? Long.toString(before) : null);
    }

    private void addExpiries(Lines lines, String address, long afterMillis, long untilMillis) {
        String only = lines.filter.symbol();
        for (String symbol : only == null ? assets.everHeld(address) : List.of(only)) {
            lots.asset(symbol).map(IndexedAsset::definition).stream()
                    .filter(_ -> afterMillis < untilMillis)
                    .flatMap(asset -> lines.postings.expiries(lots, asset, afterMillis, untilMillis).stream())
                    .forEach(expiry -> lines.add(symbol + expiry.atMillis(), List.of(expiry)));
        }
    }

    private long timeOf(long height) {
        return chain.blockAt(Math.max(height, queries.oldestHeight())).timestampMillis();
    }

    /** The lines of one page. */
    private final class Lines {
        private final IndexCursor cursor;
        private final EntryFilter filter;
        private final AccountPostings postings;
        private final List<Placed> found = new ArrayList<>();

        Lines(IndexCursor cursor, PublicKey key, EntryFilter filter) {
            this.cursor = cursor;
            this.filter = filter;
            this.postings = new AccountPostings(key, queries);
        }

        boolean hasAllAssets() {
            return filter.coins() && filter.assets();
        }

        /** Takes them newest first. */
        void add(AccountEntry entry) {
            if (!(entry instanceof AccountEntry.Transfer transfer)) {
                add(entry.block().toHex(), postings.of(entry));
                return;
            }
            String id = transfer.mined().transaction().id().toHex();
            List<DatedPosting> own = postings.of(entry);
            add(id, own);
            if (hasAllAssets()
                    && own.stream()
                            .filter(this::isWanted)
                            .allMatch(it -> it.posting().kind() == EntryKind.FEE)) {
                Line line = new Line(
                        id,
                        entry.timestampMillis(),
                        entry.height(),
                        id,
                        null,
                        new ChainViews(cursor, queries).transaction(transfer.mined()));
                found.add(new Placed(line, false));
            }
        }

        void add(String name, List<DatedPosting> oldestFirst) {
            for (int number = oldestFirst.size() - 1; number >= 0; number--) {
                DatedPosting dated = oldestFirst.get(number);
                if (isWanted(dated)) {
                    found.add(new Placed(line(name + "-" + number, dated), dated.endsBlock()));
                }
            }
        }

        /** The sort is stable, so the lines of a block keep their order. */
        List<Line> newestFirst() {
            return found.stream()
                    .sorted(OLDEST_FIRST.reversed())
                    .map(Placed::line)
                    .toList();
        }

        private boolean isWanted(DatedPosting dated) {
            Posting posting = dated.posting();
            String memo = filter.memo();
            boolean hasAsset = hasAllAssets()
                    || (filter.coins()
                            ? posting.book().asset() == null
                            : definitionOf(posting)
                                    .map(AssetDefinition::symbol)
                                    .equals(Optional.ofNullable(filter.symbol())));
            return hasAsset
                    && (memo == null
                            || memo.equals(posting.memo())
                            || memo.equals(posting.label().memo()))
                    && (filter.counterparty() == null || Objects.equals(filter.counterparty(), posting.counterparty()));
        }

        private Optional<AssetDefinition> definitionOf(Posting posting) {
            return Optional.ofNullable(posting.book().asset()).flatMap(queries::definition);
        }

        private Line line(String key, DatedPosting dated) {
            Posting posting = dated.posting();
            AssetId asset = posting.book().asset();
            Optional<AssetDefinition> definition = definitionOf(posting);
            TransactionId transaction = posting.transaction();
            PublicKey other = posting.counterparty();
            Hash hold = posting.hold();
            AccountEntries.Change change = new AccountEntries.Change(
                    posting.label().name(),
                    posting.amount() + posting.held(),
                    posting.held(),
                    asset == null
                            ? cursor.genesis().coinSymbol()
                            : definition.map(AssetDefinition::symbol).orElseGet(asset::toHex),
                    asset == null
                            ? Amount.COIN_DECIMALS
                            : definition.map(AssetDefinition::decimals).orElse(0),
                    other == null ? null : new Address(cursor.genesis().addressPrefix(), other).toString(),
                    posting.label().memo(),
                    hold == null ? null : hold.toHex());
            return new Line(
                    key,
                    dated.atMillis(),
                    dated.height(),
                    transaction == null ? null : transaction.toHex(),
                    change,
                    null);
        }
    }
}
