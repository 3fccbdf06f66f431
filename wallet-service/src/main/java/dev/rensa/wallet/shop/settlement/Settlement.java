package dev.rensa.wallet.shop.settlement;

import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What a shop has received in a period.
 *
 * @param height the last block that counts
 * @param isComplete whether the wallet has read all blocks for the shop, or has the same sums as a node that has
 * @param differsFromNode whether a node with all sums of the period reports other ones
 * @param doubtful newest first
 * @param entries reads all of them again, newest first
 */
public record Settlement(
        Sums sums,
        long height,
        boolean isClosed,
        boolean isComplete,
        boolean differsFromNode,
        SequencedMap<ShopEntry, Set<Doubt>> doubtful,
        Supplier<Stream<ShopEntry>> entries) {

    /** The number of some entries, and their amounts in units of the asset. */
    public record Sums(long count, long sold, long refunded) {

        public static final Sums NONE = new Sums(0, 0, 0);

        public Sums plus(ShopEntry entry) {
            return entry.isRefund()
                    ? new Sums(count + 1, sold, refunded - entry.amount())
                    : new Sums(count + 1, sold + entry.amount(), refunded);
        }

        public long owed() {
            return sold - refunded;
        }
    }

    public List<String> marksOf(ShopEntry entry) {
        return doubtful.getOrDefault(entry, Set.of()).stream().map(Doubt::code).toList();
    }
}
