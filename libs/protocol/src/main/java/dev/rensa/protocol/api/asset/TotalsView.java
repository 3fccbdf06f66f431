package dev.rensa.protocol.api.asset;

import dev.rensa.protocol.asset.AssetTotals;

/**
 * The totals of an asset up to some time: issued = redeemed + expired + outstanding.
 *
 * @param issued less what was revoked
 * @param redeemed less what was refunded
 */
public record TotalsView(long issued, long redeemed, long expired, long outstanding) {

    public static TotalsView of(AssetTotals totals) {
        return new TotalsView(totals.issued(), totals.redeemed(), totals.expired(), totals.outstanding());
    }

    public AssetTotals toTotals() {
        return new AssetTotals(issued, redeemed, expired, outstanding);
    }
}
