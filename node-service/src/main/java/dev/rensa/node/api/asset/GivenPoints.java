package dev.rensa.node.api.asset;

import dev.rensa.node.chain.HeadState;
import dev.rensa.node.chain.asset.ShopFigures;
import dev.rensa.node.chain.asset.ShopIssues;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.AssetCalendar;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the shops have given and taken back in a period.
 *
 * @param isComplete whether the node's sums have every issue and revocation of the period
 */
record GivenPoints(NavigableMap<PublicKey, ShopFigures> byShop, boolean isComplete) {

    static GivenPoints read(HeadState state, AssetId asset, Day from, Day to) {
        if (to.isBefore(from)) {
            return new GivenPoints(new TreeMap<>(), true);
        }
        NavigableMap<PublicKey, ShopFigures> byShop = new TreeMap<>(state.issues(asset, from, to));
        ShopFigures all = byShop.values().stream().reduce(ShopFigures.ZERO, ShopFigures::plus);
        long issued = AssetCalendar.atEndOf(to, asset, state).issued()
                - AssetCalendar.atStartOf(from, asset, state).issued();
        long revoked = AssetCalendar.reversed(from, to, asset, state).revoked();
        byShop.remove(ShopIssues.NO_SHOP);
        return new GivenPoints(byShop, all.net() == issued && all.undone() == revoked);
    }

    ShopFigures at(PublicKey shop) {
        return byShop.getOrDefault(shop, ShopFigures.ZERO);
    }

    /** Adds the shops after a key that have only given. The result is in the order of the keys. */
    Map<PublicKey, ShopFigures> addShopsTo(Map<PublicKey, ShopFigures> redemptions, @Nullable PublicKey after) {
        Map<PublicKey, ShopFigures> all = new TreeMap<>(redemptions);
        (after == null ? byShop : byShop.tailMap(after, false))
                .keySet()
                .forEach(shop -> all.putIfAbsent(shop, ShopFigures.ZERO));
        return all;
    }
}
