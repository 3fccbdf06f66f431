package dev.rensa.bench.sales;

import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Compares the blocks with the sales that the tills have made. */
final class SalesOnLedger {

    private SalesOnLedger() {}

    /**
     * Fails unless each order has spent its amount, and each customer has got exactly the earned points.
     *
     * @param firstHeight the first block after the set-up
     * @param sales by their numbers
     * @return a sentence with the totals
     */
    static String require(NodeProbe node, long firstHeight, Shops shops, List<SaleKind> sales) {
        Map<String, Long> missing = new HashMap<>();
        for (int number = 0; number < sales.size(); number++) {
            missing.put("order " + number, sales.get(number).spent);
            missing.merge("customer " + shops.customer(number), sales.get(number).earned, Long::sum);
        }
        String prefix = node.genesis().addressPrefix();
        long lots = 0;
        for (long height = node.status().height(); height >= firstHeight; height--) {
            List<Transaction> transactions =
                    node.rawBlock(Long.toString(height)).transactions();
            for (Transaction transaction : transactions) {
                if (transaction instanceof CoinTransaction transfer) {
                    missing.merge("order " + transfer.memo(), -transfer.amount().mon(), Long::sum);
                }
            }
            for (AssetOperation operation : operations(transactions)) {
                switch (operation) {
                    case AssetOperation.Redeem redeem -> {
                        missing.merge("order " + redeem.memo(), -redeem.amount(), Long::sum);
                        lots++;
                    }
                    case AssetOperation.Issue issue ->
                        missing.merge("customer " + new Address(prefix, issue.recipient()), -issue.amount(), Long::sum);
                    default -> throw new IllegalStateException("no sale has asked for " + operation);
                }
            }
        }
        missing.values().removeIf(points -> points == 0);
        if (!missing.isEmpty()) {
            throw new IllegalStateException("the ledger differs in %,d orders and customers; it lacks these points: %s"
                    .formatted(
                            missing.size(),
                            missing.entrySet().stream().limit(10).toList()));
        }
        return "the ledger has each of %,d sales once: %,d points spent from %,d lots, and %,d earned"
                .formatted(
                        sales.size(),
                        sales.stream().mapToLong(sale -> sale.spent).sum(),
                        lots,
                        sales.stream().mapToLong(sale -> sale.earned).sum());
    }

    private static List<AssetOperation> operations(List<Transaction> transactions) {
        return transactions.stream()
                .filter(AssetTransaction.class::isInstance)
                .flatMap(transaction -> ((AssetTransaction) transaction).operations().stream())
                .toList();
    }
}
