package dev.rensa.wallet.books;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.Posting;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.NodeHealth;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.tracking.Tracker;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about balances, or throws a {@link BooksException} if it cannot be sure. A question about the
 * present also needs a node, which tells whether the wallet has all blocks. Thread-safe.
 */
@Singleton
public final class Books {

    /** Enough to undo a reorganisation, read the new blocks, and check a new account. */
    private static final int MAX_STEPS_PER_QUESTION = 3;

    static final String SEARCHING = "the wallet is still looking for the accounts and earlier payments of this wallet,"
            + " which needs a node and, for imported words, an open vault";

    private final BookStore store;
    private final Bookkeeper bookkeeper;
    private final Nodes nodes;
    private final Tracker tracker;
    private final Tracker.Settings settings;

    public Books(BookStore store, Bookkeeper bookkeeper, Nodes nodes, Tracker tracker, Tracker.Settings settings) {
        this.store = store;
        this.bookkeeper = bookkeeper;
        this.nodes = nodes;
        this.tracker = tracker;
        this.settings = settings;
    }

    /** What can be spent and what is on hold, in mon or in units of the asset. */
    public record Balance(long amount, long held, BookEnd end) {}

    /** The balance just before a time; for a time that has not come, the present one. */
    public Balance balanceBefore(BookSubject subject, long untilMillis) {
        return answer(subject, (books, state) -> {
            state.requireKnown(subject, start -> untilMillis > start.atMillis());
            BookEnd end = state.endBefore(untilMillis);
            return new Balance(books.balance(end), books.held(end.place()), end);
        });
    }

    /** The balance after a block. */
    public Balance balanceAfter(BookSubject subject, long height) {
        return answer(subject, (books, state) -> {
            state.requireKnown(subject, start -> height >= start.height());
            BookEnd end = state.endAfter(height);
            return new Balance(books.balance(end), books.held(end.place()), end);
        });
    }

    /** Lets a period without a start begin after the opening balances, if the subject has some. */
    public BookPeriod withStart(BookSubject subject, BookPeriod period) {
        return period.hasStart()
                ? period
                : answer(
                        subject,
                        (_, state) -> state.start(subject)
                                .map(start -> start.atMillis() + 1)
                                .filter(period::contains)
                                .map(from -> new BookPeriod(from, period.untilMillis(), period.zone()))
                                .orElse(period));
    }

    /** A page of a statement: the first, or the one after {@code next} of the previous page of the same period. */
    public StatementPage statement(BookSubject subject, BookPeriod period, @Nullable StatementCursor after, int limit) {
        return answer(subject, (books, state) -> {
            state.requireKnown(subject, start -> period.fromMillis() > start.atMillis());
            BookEnd end = after == null ? state.endBefore(period.untilMillis()) : state.confirmed(after.end());
            return books.page(period.fromMillis(), end, after, limit);
        });
    }

    /** Whether a statement may have more rows than a limit. */
    public boolean exceeds(BookSubject subject, BookPeriod period, BookEnd end, long rows) {
        return answer(subject, (books, state) -> books.exceeds(period.fromMillis(), state.confirmed(end), rows));
    }

    /** Writes missing blocks itself, so that a payment is in the books as soon as the wallet reports it as mined. */
    private <T> T answer(BookSubject subject, BiFunction<SubjectBooks, Moments, T> question) {
        AtomicLong presentHeight = new AtomicLong(Long.MAX_VALUE);
        boolean mayHelp = true;
        for (int steps = 0; ; steps++) {
            try {
                return store.read(reader -> {
                    Moments moments = new Moments(reader, presentHeight);
                    Map<PublicKey, Integer> accounts =
                            reader.accounts(subject.wallet(), subject.account()).orElseThrow(() -> unread(SEARCHING));
                    return question.apply(new SubjectBooks(reader, accounts, subject.asset()), moments);
                });
            } catch (BooksException e) {
                if (e.problem().status() != WalletProblem.BOOKS_BEHIND.status()
                        || steps == MAX_STEPS_PER_QUESTION
                        || !mayHelp) {
                    throw e;
                }
                // Another thread may have done the work, so the books are read once more in any case.
                mayHelp = bookkeeper.step();
            }
        }
    }

    private BooksException unread(String why) {
        return bookkeeper
                .missingHistory()
                .map(missing -> new BooksException(WalletProblem.HISTORY_MISSING, missing))
                .orElseGet(() -> BooksException.behind(why));
    }

    /** Finds the ends that questions name, in books that are on the wallet's chain. */
    private final class Moments {
        private final BookReader reader;
        private final Network network = nodes.requireNetwork();
        private final BookBlock tip;

        /** The height that counted as the present at the first attempt. Fast blocks would outrun a later one. */
        private final AtomicLong presentHeight;

        Moments(BookReader reader, AtomicLong presentHeight) {
            this.presentHeight = presentHeight;
            this.reader = reader;
            if (tracker.reconciliation().missingBlocks() > 0) {
                throw BooksException.behind("the nodes lack blocks that the wallet has read");
            }
            this.tip = reader.tip(network.hash())
                    .filter(last -> HoldRows.firstIncompleteHeight(reader, last).isEmpty())
                    .orElseThrow(() -> unread("the wallet is still writing its books"));
        }

        Optional<BookReader.Start> start(BookSubject subject) {
            return reader.start(subject.wallet(), subject.account());
        }

        void requireKnown(BookSubject subject, Predicate<BookReader.Start> isEarlyEnough) {
            start(subject).filter(isEarlyEnough.negate()).ifPresent(start -> {
                throw new BooksException(
                        WalletProblem.HISTORY_MISSING,
                        "the books of this wallet begin at " + Instant.ofEpochMilli(start.atMillis() + 1)
                                + ", after block " + start.height() + ", because no node has all earlier blocks:"
                                + " ask for a later time, or add a node with all blocks to rensa.wallet.nodes");
            });
        }

        BookEnd endBefore(long untilMillis) {
            BookBlock later = reader.firstBlockFrom(untilMillis).orElse(null);
            if (later != null) {
                return end(Posting.firstPlace(later.height()), untilMillis, later);
            }
            StatusView.LedgerView ledger = requirePresent().ledger();
            long now = Math.max(tip.atMillis(), ledger == null ? 0 : ledger.timeMillis());
            FollowedBlock last = new FollowedBlock(tip.height(), tip.hash());
            return new BookEnd(Posting.firstPlace(tip.height() + 1), Math.min(untilMillis, now), last, false);
        }

        BookEnd endAfter(long height) {
            if (height > tip.height()) {
                requirePresent();
                throw new BooksException(
                        WalletProblem.UNKNOWN_HEIGHT, "the wallet has read the chain up to height " + tip.height());
            }
            BookBlock block = reader.block(height).orElseGet(() -> fromNode(height));
            return end(Posting.firstPlace(height + 1), block.atMillis(), block);
        }

        /** An old block that is not stored any more cannot have changed. */
        BookEnd confirmed(BookEnd end) {
            FollowedBlock anchor = end.anchor();
            boolean isThere = reader.block(anchor.height())
                    .map(block -> block.hash().equals(anchor.hash()))
                    .orElse(anchor.height() < tip.height());
            if (!isThere) {
                throw new BooksException(
                        WalletProblem.CHAIN_CHANGED, "the chain changed since the first page: request it again");
            }
            return end;
        }

        private BookEnd end(long place, long timeMillis, BookBlock anchor) {
            // The books lag behind the tracker on the same chain, and the tracker has told the user what is final.
            long confirmations = reader.followedHeight(network.hash()) - anchor.height() + 1;
            boolean isFinal = confirmations >= network.confirmations(settings.confirmations());
            return new BookEnd(place, timeMillis, new FollowedBlock(anchor.height(), anchor.hash()), isFinal);
        }

        /** Only lots depend on its time, and times never go back where lots exist. */
        private BookBlock fromNode(long height) {
            CanonicalChain chain = nodes.chain().orElseThrow(() -> new NodeUnavailableException(nodes.reasons()));
            try {
                return BookBlock.NONE.then(
                        chain.block(height).orElseThrow(() -> BooksException.behind("the node lacks block " + height)));
            } catch (UnknownHistoryException e) {
                throw new BooksException(WalletProblem.HISTORY_MISSING, String.valueOf(e.getMessage()));
            }
        }

        /** Returns the status of the best node, if the books have all blocks that it and the tracker had. */
        private StatusView requirePresent() {
            StatusView best = nodes.health().stream()
                    .filter(NodeHealth::usable)
                    .max(Comparator.comparing(NodeHealth::work))
                    .map(NodeHealth::status)
                    .orElseThrow(
                            () -> new NodeUnavailableException("no node is usable at the moment: " + nodes.reasons()));
            if (!best.ready()) {
                throw BooksException.behind("the node is still catching up with the chain");
            }
            long height = presentHeight.accumulateAndGet(
                    Math.max(best.height(), reader.followedHeight(network.hash())), Math::min);
            if (tip.height() < height) {
                throw BooksException.behind("the books are at height " + tip.height() + " of " + height);
            }
            return best;
        }
    }
}
