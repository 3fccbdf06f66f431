package dev.rensa.node.chain;

import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.state.StoredEntries;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.execution.AssetCalendar;
import dev.rensa.protocol.state.AccountState;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.OpenHold;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.transaction.Leg;
import java.util.HashMap;
import java.util.Map;

/** Counts the entries of a state, and checks the totals of each asset against its lots and holds. For one use. */
public final class StateCensus {

    private final HeadState state;
    private final long timeMillis;
    private final Map<AssetId, AssetState> assets = new HashMap<>();
    private final Map<AssetId, Long> unexpired = new HashMap<>();
    private long accounts;
    private long lots;

    private StateCensus(HeadState state) {
        this.state = state;
        this.timeMillis = state.head().header().timestampMillis();
    }

    /**
     * Reads the whole state.
     *
     * @throws StorageException if the totals of an asset are wrong
     */
    static StateCensus of(ChainHead head, StorageReader storage) {
        StateCensus census = new StateCensus(new HeadState(head, storage));
        storage.scan(
                Column.ACCOUNTS, new byte[0], null, (key, value) -> census.count(StoredEntries.decode(key, value)));
        census.assets.values().forEach(census::check);
        return census;
    }

    /** Accounts that have coins or have sent a transaction. */
    public long accounts() {
        return accounts;
    }

    public long assets() {
        return assets.size();
    }

    public long lots() {
        return lots;
    }

    private void count(StateEntry entry) {
        switch (entry) {
            case AccountState _ -> accounts++;
            case AssetState asset -> assets.put(asset.id(), asset);
            case Lot(LotKey key, long amount) -> {
                lots++;
                add(new Leg(key.asset(), key.lastDay(), amount));
            }
            case OpenHold hold
            when !hold.terms().held().isCoins() -> add(hold.terms().held());
            default -> {
                // Calendars are read through their assets.
            }
        }
    }

    private void add(Leg points) {
        AssetState asset = assets.computeIfAbsent(points.asset(), state::requireAsset);
        if (!points.lastDay().isBefore(asset.definition().dayAt(timeMillis))) {
            unexpired.merge(points.asset(), points.amount(), Long::sum);
        }
    }

    private void check(AssetState asset) {
        AssetDefinition definition = asset.definition();
        AssetTotals totals = AssetCalendar.at(timeMillis, asset, state);
        long outstanding = totals.outstanding();
        long inLots = unexpired.getOrDefault(asset.id(), 0L);
        if (outstanding != inLots) {
            throw new StorageException(definition.format(outstanding) + " are outstanding, but the unexpired lots hold "
                    + definition.format(inLots));
        }
        AssetTotals byDays = AssetCalendar.atEndOf(definition.dayAt(timeMillis), asset.id(), state);
        if (byDays.issued() != totals.issued() || byDays.redeemed() != totals.redeemed()) {
            throw new StorageException("the days of " + definition.symbol() + " do not add up to its totals");
        }
    }
}
