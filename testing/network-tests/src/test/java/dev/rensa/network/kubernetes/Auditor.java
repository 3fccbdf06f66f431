package dev.rensa.network.kubernetes;

import static dev.rensa.network.kubernetes.ProductionRelease.FOLLOWER;
import static dev.rensa.network.kubernetes.ProductionRelease.NETWORK;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.client.request.Where;
import dev.rensa.client.view.OperationDetails;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.Received;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the tills' own records with ledger, wallet and explorer. The tills must be closed. */
final class Auditor {

    /** How one source differs from the tills' records. A sale with another amount is both missing and unknown. */
    record Comparison(String source, int expected, List<Sale> missing, List<Sale> repeated, List<Sale> unknown) {

        static Comparison of(String source, List<Sale> confirmed, List<Sale> found) {
            Map<Sale, Long> counts = found.stream()
                    .filter(sale -> sale.key().startsWith(Sale.PREFIX))
                    .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
            return new Comparison(
                    source,
                    confirmed.size(),
                    confirmed.stream().filter(sale -> !counts.containsKey(sale)).toList(),
                    confirmed.stream()
                            .filter(sale -> counts.getOrDefault(sale, 0L) > 1)
                            .toList(),
                    counts.keySet().stream()
                            .filter(sale -> !confirmed.contains(sale))
                            .toList());
        }

        boolean agrees() {
            return expected > 0 && missing.isEmpty() && repeated.isEmpty() && unknown.isEmpty();
        }
    }

    private final PointsBusiness business;
    private final PublicProxy proxy;
    private final List<Sale> confirmed;

    Auditor(PointsBusiness business, PublicProxy proxy) {
        this.business = business;
        this.proxy = proxy;
        this.confirmed = business.tills().stream().flatMap(Auditor::confirmedBy).toList();
    }

    /** Waits until all services have read the last sale, and compares their lists. */
    List<Comparison> compareSales() {
        long height = height(0);
        NETWORK.await(
                "wallet and explorer have block " + height,
                () -> business.admin().status().followedHeight().orElse(-1) >= height
                        && proxy.get("/explorer/api/blocks/tip/height").asLong(-1) >= height);
        Where points = Where.asset(Sale.ASSET);
        return List.of(
                Comparison.of("ledger", confirmed, ledger(height)),
                Comparison.of(
                        "wallet, sent",
                        confirmed,
                        business.admin()
                                .payments()
                                .sent(points)
                                .all()
                                .filter(Payment::isFinal)
                                .flatMap(payment -> sales(payment.operations()))
                                .toList()),
                Comparison.of(
                        "wallet, received",
                        confirmed,
                        business.admin()
                                .payments()
                                .received(points)
                                .all()
                                .filter(payment -> payment.isFinal() && !isShopsCopyOfRefund(payment))
                                .flatMap(payment -> sales(payment.operations()))
                                .toList()),
                Comparison.of("explorer", confirmed, explorer()));
    }

    /** Whether the ledger has each of these sales once. It may have others. */
    static boolean isOnceInLedger(List<Sale> sales) {
        List<Sale> found =
                ledger(height(FOLLOWER)).stream().filter(sales::contains).toList();
        return Comparison.of("ledger", sales, found).agrees();
    }

    /** The kinds of the confirmed sales. */
    List<String> kinds() {
        return confirmed.stream().map(Sale::kind).distinct().toList();
    }

    Comparison compareWebhooks() {
        List<Sale> spent =
                confirmed.stream().filter(sale -> sale.kind().equals("redeem")).toList();
        NETWORK.await(
                "all webhooks are delivered",
                () -> business.admin().webhooks().list().getFirst().waiting() == 0);
        return Comparison.of("webhooks", spent, business.receiver().booked());
    }

    /** Each balance of a customer that differs from the till's sum, in the wallet, the explorer or a node. */
    List<String> wrongBalances() {
        List<String> wrong = new ArrayList<>();
        for (Till till : business.tills()) {
            long expected = confirmedBy(till).mapToLong(Sale::change).sum();
            String address = till.customer().address();
            List<Long> shown = new ArrayList<>();
            shown.add(till.customer().balance(Sale.ASSET).value().longValueExact());
            shown.add(sum(
                    proxy.get("/explorer/api/address/" + address + "/assets").at("/assets/0/lots")));
            for (int node = 0; node <= FOLLOWER; node++) {
                shown.add(sum(ask(node, "/accounts/" + address + "/lots", "lots")));
            }
            if (shown.stream().anyMatch(balance -> balance != expected)) {
                wrong.add("%s should have %d, but wallet, explorer and nodes show %s"
                        .formatted(till.customer().label(), expected, shown));
            }
        }
        return wrong;
    }

    /** Verifies two receipts with nothing but the operator's copy of the genesis. Only the follower has the first. */
    void verifyReceipts(RehearsalFolder folder) {
        List.of(confirmed.getFirst(), confirmed.getLast()).forEach(sale -> verifyReceipt(sale, folder));
    }

    private void verifyReceipt(Sale sale, RehearsalFolder folder) {
        Payment payment = business.admin()
                .payments()
                .sent(Where.asset(Sale.ASSET).memo(sale.key()))
                .all()
                .filter(Payment::isFinal)
                .findFirst()
                .orElseThrow();
        String receipt = folder.write(
                        "receipt.json", business.admin().payments().receipt(payment.id()))
                .toString();
        business.command("verify", receipt, "--genesis=" + folder.file("network/genesis.json"));
    }

    private static Stream<Sale> confirmedBy(Till till) {
        return till.entries().stream().filter(Till.Entry::paid).flatMap(entry -> entry.visit().sales().stream());
    }

    private static List<Sale> ledger(long height) {
        List<Sale> sales = new ArrayList<>();
        long next = 1;
        while (next <= height) {
            for (JsonNode block : ask(FOLLOWER, "/chain?limit=100&from=" + next, "chain")) {
                block.required("transactions").forEach(transaction -> sales.addAll(sales(transaction)));
                next++;
            }
        }
        return sales;
    }

    private List<Sale> explorer() {
        List<Sale> sales = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = proxy.get("/explorer/api/asset/" + Sale.ASSET + "/txs" + after);
            page.required("transactions").forEach(transaction -> sales.addAll(sales(transaction)));
            after = page.hasNonNull("next") ? "?after=" + page.get("next").asText() : "";
        } while (!after.isEmpty());
        return sales;
    }

    private static long height(int node) {
        return ask(node, "/status", "height").asLong();
    }

    private static JsonNode ask(int node, String path, String field) {
        JsonNode[] answer = new JsonNode[1];
        NETWORK.await("node " + node + " answers " + path, () -> {
            answer[0] = NETWORK.askNode(node, path);
            return answer[0].has(field);
        });
        return answer[0].get(field);
    }

    static List<Sale> sales(JsonNode transaction) {
        JsonNode operations = transaction.path("operations");
        return sumLots(operations
                        .valueStream()
                        .map(lot -> new Sale(
                                keyIn(lot.path("memo").asText()),
                                lot.path("kind").asText(),
                                lot.path("amount").asLong())))
                .toList();
    }

    static Stream<Sale> sales(List<OperationDetails> operations) {
        return sumLots(operations.stream()
                .flatMap(lot -> lot.quantity().stream()
                        .map(points -> new Sale(
                                keyIn(lot.memo()), lot.kind(), points.value().longValueExact()))));
    }

    /** A transaction has one operation for each lot. The earnings of several sales can share one transaction. */
    private static Stream<Sale> sumLots(Stream<Sale> lots) {
        return lots
                .collect(Collectors.toMap(
                        lot -> List.of(lot.key(), lot.kind()),
                        lot -> lot,
                        (a, b) -> new Sale(a.key(), a.kind(), a.points() + b.points())))
                .values()
                .stream();
    }

    /** The order number is the first word of a memo. */
    private static String keyIn(String memo) {
        return memo.split(" ", 2)[0];
    }

    /** Both the customer and the shop receive a refund. */
    private static boolean isShopsCopyOfRefund(Received payment) {
        return payment.operations().stream()
                .anyMatch(lot -> lot.kind().equals("refund")
                        && lot.change().orElseThrow().value().signum() == 0);
    }

    private static long sum(JsonNode parts) {
        return parts.valueStream()
                .mapToLong(part -> part.path("amount").asLong())
                .sum();
    }
}
