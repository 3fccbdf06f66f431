package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.AssetKey;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.HoldKey;
import dev.rensa.protocol.state.Lot;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.state.Standing;
import dev.rensa.protocol.state.StandingKey;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.state.SymbolKey;
import dev.rensa.protocol.state.SymbolState;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;

/**
 * The part of the ledger that some operations depend on, as one node has reported it.
 *
 * @param nextNonce of the sender. The lots include all its transactions with lower nonces
 * @param timeMillis the ledger time
 * @param known whether the sender may send
 * @param maxBytes of one transaction on this network
 * @param assets those that exist, with totals from which refunds and revocations are subtracted. For sends and
 *     redemptions, only the definitions are reliable
 * @param details the open holds that are named, the guardians of the assets, and their sums of reversals. What has expired counts as revoked there, so a cap needs no
 *     calendar
 * @param lots of the sender, and of the holders from whom it reclaims or revokes
 * @param standings of the accounts that were asked for. Other accounts count as members that are not frozen
 * @param totals of the days to certify that are over
 * @param expired lots that can be cleared: those of the sender, of the recipient of a single issue, and of the account
 *     of zero bytes if it receives something
 */
public record PlanningState(
        PublicKey sender,
        long nextNonce,
        long timeMillis,
        boolean known,
        String coinSymbol,
        int maxBytes,
        Map<AssetId, AssetState> assets,
        Map<StateKey, StateEntry> details,
        NavigableMap<LotKey, Long> lots,
        Map<StandingKey, Standing> standings,
        Map<AssetDay, AssetTotals> totals,
        List<LotKey> expired) {

    /** One day of an asset. */
    public record AssetDay(AssetId asset, Day day) implements Comparable<AssetDay> {

        /** A hash map needs an order to stay fast with colliding keys. */
        @Override
        public int compareTo(AssetDay other) {
            return asset.equals(other.asset) ? day.compareTo(other.day) : asset.compareTo(other.asset);
        }
    }

    /** The state that is left for a request after those that wait before it. */
    StateReader after(OpenOperations open) {
        return key -> switch (key) {
            case LotKey lot -> new Lot(lot, Math.max(0, lots.getOrDefault(lot, 0L) - open.debit(lot)));
            case StandingKey standing -> standings.getOrDefault(standing, new Standing(standing, true, false));
            case HoldKey hold when open.ends(hold.terms()) -> hold.absent();
            case AssetKey asset -> asset(asset, open);
            case SymbolKey symbol ->
                assets.values().stream()
                        .filter(asset -> asset.definition().symbol().equals(symbol.symbol()))
                        .findFirst()
                        .map(asset -> new SymbolState(symbol, asset.id()))
                        .orElse(symbol.absent());
            default -> details.getOrDefault(key, key.absent());
        };
    }

    private StateEntry asset(AssetKey key, OpenOperations open) {
        AssetState asset = assets.get(key.asset());
        return asset == null
                ? key.absent()
                : asset.plus(Math.min(open.issued(asset.id()), Long.MAX_VALUE - asset.issued()), 0);
    }
}
