package dev.rensa.network.kubernetes;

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
                                .map(payment -> sale(payment.memo(), payment.operations()))
                                .toList()),
                Comparison.of(
                        "wallet, received",
                        confirmed,
                        business.admin()
                                .payments()
                                .received(points)
                                .all()
                                .filter(Received::isFinal)
                                .map(payment -> sale(payment.memo(), payment.operations()))
                                .toList()),
                Comparison.of("explorer", confirmed, explorer()));
    }

    Comparison compareWebhooks() {
        List<Sale> spent = confirmed.stream().filter(sale -> !sale.earns()).toList();
        NETWORK.await(
                "all webhooks are delivered",
                () -> business.admin().webhooks().list().getFirst().waiting() == 0);
        return Comparison.of("webhooks", spent, business.receiver().booked());
    }

    /** Each balance of a customer that differs from the till's sum, in the wallet, the explorer or a validator. */
    List<String> wrongBalances() {
        List<String> wrong = new ArrayList<>();
        for (Till till : business.tills()) {
            long expected = confirmedBy(till).mapToLong(Sale::change).sum();
            String address = till.customer().address();
            List<Long> shown = new ArrayList<>();
            shown.add(till.customer().balance(Sale.ASSET).value().longValueExact());
            shown.add(sum(
                    proxy.get("/explorer/api/address/" + address + "/assets").at("/assets/0/lots")));
            for (int node = 0; node < ProductionRelease.VALIDATORS; node++) {
                shown.add(sum(ask(node, "/accounts/" + address + "/lots", "lots")));
            }
            if (shown.stream().anyMatch(balance -> balance != expected)) {
                wrong.add("%s should have %d, but wallet, explorer and validators show %s"
                        .formatted(till.customer().label(), expected, shown));
            }
        }
        return wrong;
    }

    /** Verifies the receipt of the last sale with nothing but the operator's copy of the genesis. */
    void verifyReceipt(RehearsalFolder folder) {
        Payment last = business.admin()
                .payments()
                .sent(Where.asset(Sale.ASSET).memo(confirmed.getLast().key()))
                .all()
                .filter(Payment::isFinal)
                .findFirst()
                .orElseThrow();
        String receipt = folder.write(
                        "receipt.json", business.admin().payments().receipt(last.id()))
                .toString();
        business.command("verify", receipt, "--genesis=" + folder.file("network/genesis.json"));
    }

    private static Stream<Sale> confirmedBy(Till till) {
        return till.entries().stream().filter(Till.Entry::paid).map(Till.Entry::sale);
    }

    private static List<Sale> ledger(long height) {
        List<Sale> sales = new ArrayList<>();
        long next = 1;
        while (next <= height) {
            for (JsonNode block : ask(0, "/chain?limit=100&from=" + next, "chain")) {
                block.required("transactions").forEach(transaction -> sales.add(sale(transaction)));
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
            page.required("transactions").forEach(transaction -> sales.add(sale(transaction)));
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

    private static Sale sale(JsonNode transaction) {
        JsonNode operations = transaction.path("operations");
        JsonNode first = operations.path(0);
        return new Sale(first.path("memo").asText(), first.path("kind").asText(), sum(operations));
    }

    private static Sale sale(String memo, List<OperationDetails> operations) {
        long points = operations.stream()
                .flatMap(operation -> operation.quantity().stream())
                .mapToLong(quantity -> quantity.value().longValueExact())
                .sum();
        return new Sale(memo, operations.getFirst().kind(), points);
    }

    private static long sum(JsonNode parts) {
        return parts.valueStream()
                .mapToLong(part -> part.path("amount").asLong())
                .sum();
    }
}
