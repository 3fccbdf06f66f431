package dev.rensa.protocol.receipt;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.AssetTotals;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.AssetOperation.Certify;
import dev.rensa.protocol.transaction.AssetTransaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The statement of an asset for some days, in units. It follows from two {@code certify} operations of one transaction.
 *
 * @param first the day after the earlier certified day
 * @param last the later certified day
 * @param opening what was outstanding when the first day began
 * @param issued less what was revoked in these days; it can be negative
 * @param redeemed less what was refunded in these days; it can be negative
 * @param closing what was outstanding when the last day ended
 */
public record CertifiedPeriod(
        AssetId asset, Day first, Day last, long opening, long issued, long redeemed, long expired, long closing) {

    /** For each asset, the periods between its certified days in ascending order. */
    static List<CertifiedPeriod> of(AssetTransaction transaction) {
        List<CertifiedPeriod> periods = new ArrayList<>();
        for (AssetId asset : transaction.assets()) {
            List<Certify> days = transaction.operations().stream()
                    .filter(Certify.class::isInstance)
                    .map(Certify.class::cast)
                    .filter(certify -> certify.asset().equals(asset))
                    .sorted(Comparator.comparing(Certify::day))
                    .toList();
            for (int i = 1; i < days.size(); i++) {
                if (days.get(i - 1).day().isBefore(days.get(i).day())) {
                    periods.add(between(days.get(i - 1), days.get(i)));
                }
            }
        }
        return periods;
    }

    private static CertifiedPeriod between(Certify earlier, Certify later) {
        AssetTotals before = earlier.totals();
        AssetTotals after = later.totals();
        return new CertifiedPeriod(
                later.asset(),
                new Day(earlier.day().number() + 1),
                later.day(),
                before.outstanding(),
                after.issued() - before.issued(),
                after.redeemed() - before.redeemed(),
                after.expired() - before.expired(),
                after.outstanding());
    }
}
