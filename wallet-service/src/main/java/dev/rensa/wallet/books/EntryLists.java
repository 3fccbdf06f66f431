package dev.rensa.wallet.books;

import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.database.Database;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.FollowedBlock;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers lists of entries, or throws a {@link BooksException} while the books lack blocks that the wallet has read. A
 * client that has seen a transfer become final therefore finds its entries, or is told to wait. Thread-safe.
 */
@Singleton
public final class EntryLists {

    /** Enough to undo a reorganisation, read the new blocks, check a new account, and search its past. */
    private static final int MAX_STEPS_PER_PAGE = 5;

    private final Database database;
    private final BookStore store;
    private final Bookkeeper bookkeeper;
    private final Announcer announcer;
    private final Nodes nodes;

    public EntryLists(Database database, BookStore store, Bookkeeper bookkeeper, Announcer announcer, Nodes nodes) {
        this.database = database;
        this.store = store;
        this.bookkeeper = bookkeeper;
        this.announcer = announcer;
        this.nodes = nodes;
    }

    /**
     * The first page, or the one after a position.
     *
     * @param mayLackAccounts whether to answer although the past of some accounts is not read yet. The list of all
     *     wallets does, because one import would otherwise stop it for everybody
     */
    public EntryPage page(EntryFilter filter, @Nullable EntryPosition after, int limit, boolean mayLackAccounts) {
        Network network = nodes.requireNetwork();
        long height =
                store.followedTip(network.hash()).map(FollowedBlock::height).orElse(0L);
        for (int steps = 0; ; steps++) {
            boolean isLast = steps == MAX_STEPS_PER_PAGE;
            boolean mayLack = mayLackAccounts && steps > 0;
            try {
                return database.snapshot(sql -> read(sql, network, height, filter, after, limit, mayLack));
            } catch (BooksException e) {
                if (isLast) {
                    throw bookkeeper
                            .missingHistory()
                            .map(why -> new BooksException(WalletProblem.HISTORY_MISSING, why))
                            .orElse(e);
                }
                bookkeeper.step();
                announcer.step();
            }
        }
    }

    private EntryPage read(
            Sql sql,
            Network network,
            long height,
            EntryFilter filter,
            @Nullable EntryPosition after,
            int limit,
            boolean mayLack)
            throws SQLException {
        BookReader reader = new BookReader(sql);
        BookBlock tip = reader.tip(network.hash())
                .filter(block -> block.height() >= Math.min(height, reader.followedHeight(network.hash())))
                .filter(block -> HoldRows.firstIncompleteHeight(reader, block).isEmpty())
                .orElseThrow(() -> BooksException.behind("the wallet is still writing its books"));
        boolean isComplete = reader.covers(filter.wallets());
        if (!isComplete && !mayLack) {
            throw BooksException.behind(Books.SEARCHING);
        }
        long finalHeight = Math.min(tip.height(), announcer.finalHeight(network, reader));
        EntrySearch.Found found = new EntrySearch(sql, database.dialect(), filter).page(after, limit, finalHeight);

        BookPeriod period = filter.period();
        Optional<BookReader.Start> opened = Stream.concat(
                        reader.start(filter.wallets()).stream(), HoldRows.summedUp(sql).stream())
                .filter(start -> period.fromMillis() <= start.atMillis())
                .max(Comparator.comparingLong(BookReader.Start::height));
        boolean isSettled = isComplete
                && opened.isEmpty()
                && !HoldRows.lacksHolds(sql)
                && reader.firstBlockFrom(period.untilMillis())
                        .filter(later -> later.height() <= finalHeight)
                        .isPresent()
                && !ExpiryRows.hasUncounted(sql, period.untilMillis());
        return new EntryPage(
                found.entries(),
                found.next(),
                isSettled,
                isComplete,
                opened.map(BookReader.Start::height).orElse(null));
    }
}
