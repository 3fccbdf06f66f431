package dev.rensa.protocol.api.asset;

import java.util.List;

/**
 * The statement of an asset for a period of days. Opening outstanding + issued − redeemed − expired is the closing
 * outstanding.
 *
 * @param closed whether a final block is dated after the period. The figures never change then. Otherwise they are
 *     those up to {@code timeMillis}
 * @param opening the totals when the first day begins
 * @param closing the totals at the end of the last day
 * @param issued during the period, less {@code revoked}. It is negative if more was revoked than issued
 * @param redeemed during the period, less {@code refunded}. It is negative if more was refunded than redeemed
 * @param shops the figures of the period per shop, the largest redemptions first
 * @param unlisted the part of {@code redeemed} that {@code shops} lacks, because the list is limited or the node started
 *     from a snapshot. A {@link ShopsPage} has the shops beyond the limit
 * @param height of the block that this was read at
 * @param timeMillis the ledger time that this was read at
 * @param refunded during the period, also for earlier sales
 * @param revoked during the period, also of earlier issues
 * @param unlistedRefunds the part of {@code refunded} that {@code shops} lacks. The list is complete if this and
 *     {@code unlisted} are 0
 * @param issuesComplete whether {@code shops} has all that shops have given and taken back
 */
public record StatementView(
        String asset,
        DefinitionView definition,
        String from,
        String to,
        boolean closed,
        TotalsView opening,
        TotalsView closing,
        long issued,
        long redeemed,
        long expired,
        List<ShopView> shops,
        long unlisted,
        long height,
        long timeMillis,
        long refunded,
        long revoked,
        long unlistedRefunds,
        boolean issuesComplete) {

    /**
     * What holders redeemed and earned at one shop.
     *
     * @param redeemed less {@code refunded}: what the shop is owed. It can be negative
     * @param issued what the shop has given, less {@code revoked}. It can be negative
     */
    public record ShopView(String shop, long redeemed, long refunded, long issued, long revoked) {

        /** A shop that has given nothing. */
        public ShopView(String shop, long redeemed, long refunded) {
            this(shop, redeemed, refunded, 0, 0);
        }

        public boolean hasIssues() {
            return issued != 0 || revoked != 0;
        }
    }
}
