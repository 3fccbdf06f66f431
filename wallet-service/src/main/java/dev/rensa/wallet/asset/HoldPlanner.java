package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Chooses the lot of a hold: the one that expires first, among those that cover the amount and outlast the deadline. */
final class HoldPlanner {

    private final HoldTerms terms;
    private final AssetDefinition asset;
    private final Day today;
    private final Map<Day, Long> lots;

    /** Takes terms with their real deadline, and the payer's amounts in the order of their last days. */
    HoldPlanner(HoldTerms terms, AssetDefinition asset, long timeMillis, Map<Day, Long> lots) {
        this.terms = terms;
        this.asset = asset;
        this.today = asset.dayAt(timeMillis);
        this.lots = lots;
    }

    /** Without such a lot it names the one that never expires. The rules then report a freeze before the shortage. */
    HoldTerms plan() {
        return terms.fromLot(lotsFrom(asset.dayAt(terms.deadlineMillis()))
                .filter(lot -> lot.getValue() >= terms.held().amount())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(Day.NEVER));
    }

    /** Why no lot can be held. */
    Rejection shortage() {
        long amount = terms.held().amount();
        long available = lotsFrom(today).mapToLong(Map.Entry::getValue).sum();
        String needs = "it needs " + asset.format(amount);
        if (available < amount) {
            return new Rejection(
                    RejectionReason.INSUFFICIENT_FUNDS,
                    needs + ", but the account has " + asset.format(available) + " available");
        }
        List<Long> lasting = lotsFrom(asset.dayAt(terms.deadlineMillis()))
                .map(Map.Entry::getValue)
                .toList();
        long sum = lasting.stream().mapToLong(Long::longValue).sum();
        return sum < amount
                ? new Rejection(
                        RejectionReason.DEADLINE_TOO_FAR,
                        needs + ", but only " + asset.format(sum) + " live until the deadline: choose an earlier one")
                : new Rejection(
                        RejectionReason.INSUFFICIENT_LOT,
                        needs + " with one expiry date, but the largest lot has "
                                + asset.format(Collections.max(lasting)) + ": place one hold for each lot");
    }

    private Stream<Map.Entry<Day, Long>> lotsFrom(Day first) {
        return lots.entrySet().stream().filter(lot -> !lot.getKey().isBefore(first));
    }
}
