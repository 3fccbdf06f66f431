package dev.rensa.wallet.shop.sale.model;

import dev.rensa.protocol.transaction.OperationKind;
import java.util.List;

/** The four sums that ledger, tills and statements have in common. */
record Turnover(long spent, long earned, long refunded, long takenBack) {

    static final Turnover NONE = new Turnover(0, 0, 0, 0);

    static Turnover of(List<LedgerOracle.Line> lines) {
        return new Turnover(
                sum(lines, OperationKind.REDEEM),
                sum(lines, OperationKind.ISSUE),
                sum(lines, OperationKind.REFUND),
                sum(lines, OperationKind.REVOKE));
    }

    private static long sum(List<LedgerOracle.Line> lines, OperationKind kind) {
        return lines.stream()
                .filter(line -> line.is(kind))
                .mapToLong(line -> line.operation().amount())
                .sum();
    }
}
