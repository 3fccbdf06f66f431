package dev.rensa.wallet.shop.sale.totals;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.shop.sale.DayTotals;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleStep;
import dev.rensa.wallet.shop.sale.totals.TotalsStore.ListPlace;
import dev.rensa.wallet.shop.sale.totals.TotalsStore.Uncounted;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Lists and adds up the sales of tills. Thread-safe. */
@Singleton
public final class TillJournal {

    /** Sales of one commit, so that payments do not wait long for the database. */
    private static final int BATCH = 250;

    private static final int MAX_BATCHES_PER_ROUND = 100;

    private final TotalsStore store;
    private final SaleTimes times;
    private final Assets assets;
    private final Nodes nodes;

    /** Where the next batch continues, so that sales which wait for long do not hide the others. */
    private volatile Sale.@Nullable Terms position;

    public TillJournal(TotalsStore store, Assets assets, Nodes nodes) {
        this.store = store;
        this.times = new SaleTimes(store, nodes);
        this.assets = assets;
        this.nodes = nodes;
    }

    /** A sale with its {@link #dayOf}. */
    public record DatedSale(Sale sale, Day day) {}

    /** The totals of a whole day, and some of its sales, newest first. */
    public record DayPage(DayTotals totals, List<DatedSale> sales) {}

    public DayPage read(TillDay day, @Nullable Sale before, int limit) {
        ListPlace start = before == null ? ListPlace.TOP : place(before, count(before));
        TotalsStore.Reading reading = store.read(day, start, limit);
        SaleTimes.Found found = timesOf(reading.uncounted());
        DayTotals totals = reading.sums();
        NavigableMap<ListPlace, Sale> listed = new TreeMap<>(ListPlace.NEWEST_FIRST);
        listed.putAll(reading.listed());
        for (Uncounted each : reading.uncounted()) {
            SaleCount now = SaleCount.of(each.sale(), day.asset(), found.times());
            totals = totals.plus(each.counted().in(day).negated()).plus(now.in(day));
            if (day.hasTill(now.till()) && day.hasHour(now.hour())) {
                listed.put(place(each.sale(), now), each.sale());
            }
        }
        return new DayPage(
                totals,
                listed.tailMap(start, false).entrySet().stream()
                        .limit(limit)
                        .map(it ->
                                new DatedSale(it.getValue(), new Day(it.getKey().hour() / TillDay.HOURS)))
                        .toList());
    }

    /** The asset's day of the block that made a sale final. Without such a block, the day that accepted it. */
    public Day dayOf(Sale sale) {
        Sale.Terms terms = sale.terms();
        boolean isSameDay = nodes.trackedBlocks()
                .latestMillis()
                .map(assets.definition(terms.asset())::dayAt)
                .equals(Optional.of(terms.day()));
        return isSameDay || !sale.outcome().isFinal()
                ? terms.day()
                : new Day(count(sale).hour() / TillDay.HOURS);
    }

    /** Adds the sales that have ended to the hourly sums. */
    public void round() {
        Optional<Network> network = nodes.network();
        for (int batch = 0; network.isPresent() && batch < MAX_BATCHES_PER_ROUND; batch++) {
            store.noticeRefunds();
            List<Uncounted> some = store.uncounted(network.get().hash(), position, BATCH);
            position = some.size() < BATCH ? null : some.getLast().sale().terms();
            try {
                addToSums(some.stream().filter(TillJournal::hasEnded).toList());
            } catch (NodeUnavailableException _) {
                // The definition of an asset is missing. The health check reports the node.
                return;
            }
            if (some.size() < BATCH) {
                return;
            }
        }
    }

    private static boolean hasEnded(Uncounted waiting) {
        Sale sale = waiting.sale();
        return !waiting.hasWork()
                && SaleTimes.steps(sale).noneMatch(SaleStep::isPending)
                && sale.requests().stream().noneMatch(request -> request.step().isPending());
    }

    private void addToSums(List<Uncounted> ended) {
        SaleTimes.Found found = timesOf(ended);
        Map<AssetId, Optional<AssetDefinition>> definitions = new HashMap<>();
        Map<Uncounted, SaleCount> counts = new HashMap<>();
        for (Uncounted each : ended) {
            definitions
                    .computeIfAbsent(each.sale().terms().asset(), assets::find)
                    .filter(_ -> found.isDecided(each.sale()))
                    .ifPresent(asset -> counts.put(each, SaleCount.of(each.sale(), asset, found.times())));
        }
        store.count(counts);
    }

    private SaleTimes.Found timesOf(List<Uncounted> sales) {
        return times.of(sales.stream().map(Uncounted::sale).toList());
    }

    private SaleCount count(Sale sale) {
        AssetDefinition asset = assets.definition(sale.terms().asset());
        return SaleCount.of(sale, asset, times.of(List.of(sale)).times());
    }

    private static ListPlace place(Sale sale, SaleCount count) {
        return new ListPlace(count.hour(), sale.terms().atMillis(), sale.terms().order());
    }
}
