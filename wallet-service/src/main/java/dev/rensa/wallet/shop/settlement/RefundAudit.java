package dev.rensa.wallet.shop.settlement;

import dev.rensa.protocol.crypto.TransactionId;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/** Compares the refunds of one period with their sales. */
final class RefundAudit {

    /** One refund of a very old sale must not make a request read years of sales. */
    private static final int MAX_EARLIER_ENTRIES = 200_000;

    private final ShopJournal journal;
    private final long fromMillis;
    private final Map<TransactionId, ShopEntry> sales = new HashMap<>();

    /** What is not refunded yet of each of those sales. */
    private final Map<TransactionId, Long> left = new HashMap<>();

    /** Refunds before the period may be missing up to this block. */
    private long unreadHeight;

    RefundAudit(ShopJournal journal, long fromMillis, long unreadHeight) {
        this.journal = journal;
        this.fromMillis = fromMillis;
        this.unreadHeight = unreadHeight;
    }

    /** Takes all refunds of the period, oldest first, and returns the doubtful ones in that order. */
    SequencedMap<ShopEntry, Set<Doubt>> check(List<ShopEntry> refunds) {
        refunds.stream().map(RefundAudit::saleOf).distinct().forEach(this::findSale);
        subtractEarlierRefunds();
        SequencedMap<ShopEntry, Set<Doubt>> doubtful = new LinkedHashMap<>();
        for (ShopEntry refund : refunds) {
            Set<Doubt> doubts = judge(refund);
            if (!doubts.isEmpty()) {
                doubtful.put(refund, doubts);
            }
        }
        return doubtful;
    }

    private void findSale(TransactionId id) {
        for (ShopEntry part : journal.sale(id)) {
            sales.put(id, part);
            left.merge(id, part.amount(), Math::addExact);
        }
    }

    private void subtractEarlierRefunds() {
        long oldest = sales.values().stream().mapToLong(ShopEntry::atMillis).reduce(fromMillis, Math::min);
        Iterator<ShopEntry> earlier = journal.between(oldest, fromMillis).iterator();
        for (int count = 0; earlier.hasNext(); count++) {
            ShopEntry entry = earlier.next();
            if (count == MAX_EARLIER_ENTRIES) {
                unreadHeight = Math.max(unreadHeight, entry.height());
                return;
            }
            if (entry.isRefund()) {
                left.computeIfPresent(saleOf(entry), (_, rest) -> rest + entry.amount());
            }
        }
    }

    private Set<Doubt> judge(ShopEntry refund) {
        ShopEntry sale = sales.get(saleOf(refund));
        if (sale == null || sale.isAfter(refund)) {
            return EnumSet.of(Doubt.UNKNOWN_SALE);
        }
        Set<Doubt> doubts = EnumSet.noneOf(Doubt.class);
        long rest = left.getOrDefault(sale.transaction(), 0L) + refund.amount();
        left.put(sale.transaction(), rest);
        if (rest < 0) {
            doubts.add(Doubt.ABOVE_SALE);
        } else if (sale.atMillis() < fromMillis && sale.height() <= unreadHeight) {
            doubts.add(Doubt.UNCHECKED);
        }
        if (!refund.customer().equals(sale.customer())) {
            doubts.add(Doubt.OTHER_ACCOUNT);
        }
        return doubts;
    }

    private static TransactionId saleOf(ShopEntry refund) {
        return Objects.requireNonNull(refund.refunds());
    }
}
