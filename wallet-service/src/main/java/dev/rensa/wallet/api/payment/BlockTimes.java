package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.api.StatusView;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.books.BookBlock;
import dev.rensa.wallet.books.BookReader;
import dev.rensa.wallet.books.BookStore;
import dev.rensa.wallet.listing.PaymentLists;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The times of the blocks of transfers, as statements have them. They are unknown until the books have read a block. */
@Singleton
final class BlockTimes {

    /** Transfers are indexed by their acceptance. Those whose blocks come later than this have an index of their own. */
    private static final long LONGEST_WAIT_MILLIS = Duration.ofHours(1).toMillis();

    /** How far the ledger's clock may be behind the wallet's. The clocks of validators may differ by a minute. */
    private static final long SKEW_MILLIS = Duration.ofMinutes(1).toMillis();

    private final BookStore books;
    private final Nodes nodes;
    private final Clock clock;

    BlockTimes(BookStore books, Nodes nodes, Clock clock) {
        this.books = books;
        this.nodes = nodes;
        this.clock = clock;
    }

    /**
     * A period in which the blocks of transfers lie.
     *
     * @param reachMillis how long before its block a transfer may have been accepted
     */
    record Span(BookPeriod period, long reachMillis) {

        /** When these transfers can have been accepted. */
        BookPeriod accepted() {
            return new BookPeriod(
                    period.fromMillis() == BookPeriod.NO_START
                            ? BookPeriod.NO_START
                            : period.fromMillis() - reachMillis,
                    period.untilMillis() == BookPeriod.NO_END ? BookPeriod.NO_END : period.untilMillis() + SKEW_MILLIS,
                    period.zone());
        }

        /**
         * Each transfer belongs to exactly one of several adjoining periods. If a wrong clock keeps both indexes from
         * finding it by its block, it counts at its acceptance.
         */
        boolean contains(long acceptedMillis, @Nullable Long blockMillis, BooleanSupplier isDelayed) {
            long time = blockMillis != null
                            && ((blockMillis - acceptedMillis <= reachMillis
                                            && acceptedMillis - blockMillis <= SKEW_MILLIS)
                                    || isDelayed.getAsBoolean())
                    ? blockMillis
                    : acceptedMillis;
            return time >= period.fromMillis() && time < period.untilMillis();
        }
    }

    /** A lab can move the ledger's clock ahead of the wallet's. */
    Span span(BookPeriod period) {
        long ledger = Math.max(
                nodes.ledger().map(StatusView.LedgerView::timeMillis).orElse(0L),
                books.blockUpTo(Long.MAX_VALUE).atMillis());
        return new Span(period, Math.max(0, ledger - clock.millis()) + LONGEST_WAIT_MILLIS);
    }

    /** The blocks of a period. */
    PaymentLists.Heights heights(BookPeriod period) {
        return books.read(reader -> new PaymentLists.Heights(
                firstHeight(reader, period.fromMillis()), firstHeight(reader, period.untilMillis())));
    }

    private static long firstHeight(BookReader reader, long millis) {
        return reader.firstBlockFrom(millis).map(BookBlock::height).orElse(Long.MAX_VALUE);
    }

    @Nullable
    Long of(Transfer transfer) {
        return of(List.of(transfer)).get(transfer.id());
    }

    Map<TransferId, Long> of(List<Transfer> transfers) {
        List<Transfer> mined =
                transfers.stream().filter(each -> each.minedIn() != null).toList();
        if (mined.isEmpty()) {
            return Map.of();
        }
        return books.read(reader -> {
            Map<Long, Optional<BookBlock>> blocks = new HashMap<>();
            Map<TransferId, Long> times = new HashMap<>();
            for (Transfer transfer : mined) {
                blocks.computeIfAbsent(Objects.requireNonNull(transfer.height()), reader::block)
                        .filter(block -> block.hash().equals(transfer.block()))
                        .ifPresent(block -> times.put(transfer.id(), block.atMillis()));
            }
            return times;
        });
    }
}
