package dev.rensa.wallet.shop.sale.totals;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.shop.sale.DayTotals;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.TransferId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Stores the hourly sums of tills. Safe for concurrent threads and replicas. */
public interface TotalsStore {

    /**
     * A sale that is new, or may have changed since it was counted.
     *
     * @param counted what the sums have of it
     * @param changes as read together with the sale
     * @param hasWork whether a job will still look at it
     */
    record Uncounted(Sale sale, SaleCount counted, int changes, boolean hasWork) {}

    /** The place of a sale in a list. */
    record ListPlace(int hour, long atMillis, String order) {

        public static final ListPlace TOP = new ListPlace(Integer.MAX_VALUE, 0, "");

        public static final Comparator<ListPlace> NEWEST_FIRST = Comparator.comparingInt(ListPlace::hour)
                .thenComparingLong(ListPlace::atMillis)
                .thenComparing(ListPlace::order)
                .reversed();
    }

    /**
     * What one moment of the database has for a day.
     *
     * @param listed the next sales of the day, without the uncounted ones
     * @param uncounted those of the shop and asset, of any till and day
     */
    record Reading(DayTotals sums, Map<ListPlace, Sale> listed, List<Uncounted> uncounted) {}

    Reading read(TillDay day, ListPlace before, int limit);

    /** Lets some of the sales with new refunds wait to be counted. */
    void noticeRefunds();

    /** Newest first. */
    List<Uncounted> uncounted(BlockHash network, Sale.@Nullable Terms before, int limit);

    /** Replaces what the sums have of these sales. It skips those that have changed or were counted meanwhile. */
    void count(Map<Uncounted, SaleCount> counts);

    /** The blocks of those transfers that are in one. */
    Map<TransferId, FollowedBlock> blocksOf(List<TransferId> transfers);

    /** The time of a block, if the books have it. */
    Optional<Long> timeOf(FollowedBlock block);
}
