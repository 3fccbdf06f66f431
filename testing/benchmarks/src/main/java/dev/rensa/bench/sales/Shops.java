package dev.rensa.bench.sales;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.DefaultValidity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.network.cluster.LocalWallet;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shops with tills' keys, and customers with cards and points. Each sale has its number as memo. */
final class Shops {

    static final String ADMIN = "the-administrator-of-this-benchmark";

    private static final int SHOPS = 50;
    private static final int CONNECTIONS = 8;
    private static final String ASSET = "POINT";
    private static final Quantity POINTS_EACH = Quantity.of(1_000_000, ASSET);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A wallet with its card's code or its till's key. */
    private record Party(String id, String address, String secret) {}

    private final List<Party> shops;
    private final List<Party> customers;

    Shops(LocalWallet wallet, RensaWallet issuer, int customerCount) {
        issuer.define(NewAsset.of(ASSET, "Points").controllable().validity(DefaultValidity.days(30)))
                .sendAndWait();
        shops = created(wallet, "shop", SHOPS, Shops::tillKey, "secret");
        customers = created(wallet, "customer", customerCount, Shops::card, "code");
        // A wallet spends the lot that expires first. Earned points go to that lot, and the next sale empties it.
        LocalDate later = LocalDate.now(ZoneOffset.UTC).plusYears(1);
        issuer.payout(customers.stream()
                        .flatMap(customer -> Stream.of(
                                PayoutEntry.of(Quantity.of(1, ASSET), customer.address()),
                                PayoutEntry.of(POINTS_EACH, customer.address()).lastDay(later)))
                        .toList())
                .issuing()
                .sendAndWait();
        try (TillConnection admin = new TillConnection(wallet.url())) {
            String limit = "{'assets':[{'asset':'" + ASSET + "','maxDay':'1000000000000'}]}";
            admin.send("PUT", new Post(ADMIN, "/wallets/" + issuer.id() + "/policy", limit));
        }
    }

    /** Gives each customer coins for a hundred thousand transfers. */
    void giveCoins(RensaWallet payer) {
        payer.payout(customers.stream()
                        .map(customer -> PayoutEntry.of(Coins.ofMon(100_000), customer.address()))
                        .toList())
                .sendAndWait();
    }

    Post sale(SaleKind kind, int number) {
        Party shop = of(shops, number);
        Party customer = of(customers, number);
        if (kind == SaleKind.TRANSFER) {
            return new Post(ADMIN, "/wallets/" + customer.id() + "/transfers", transfer(number));
        }
        return new Post(
                shop.secret(),
                "/sales",
                "{'order':'" + number + "','card':'" + customer.secret() + "','amount':" + kind.spent + ",'earnAmount':"
                        + kind.earned + "}");
    }

    /** One request with the plain payments of these numbers. */
    Post batch(List<Integer> numbers) {
        String items = numbers.stream()
                .map(number -> "{'walletId':'" + of(customers, number).id() + "','idempotencyKey':'" + UUID.randomUUID()
                        + "','transfer':" + transfer(number) + "}")
                .collect(Collectors.joining(","));
        return new Post(ADMIN, "/transfers/batch", "{'transfers':[" + items + "]}");
    }

    private String transfer(int number) {
        return "{'amount':" + SaleKind.TRANSFER.spent + ",'memo':'" + number + "','recipient':'"
                + of(shops, number).address() + "'}";
    }

    /** The address of a sale's customer. */
    String customer(int number) {
        return of(customers, number).address();
    }

    private static Party of(List<Party> parties, int number) {
        return parties.get(number % parties.size());
    }

    private static List<Party> created(
            LocalWallet wallet, String label, int count, Function<String, Post> secretOfWallet, String field) {
        return IntStream.range(0, count)
                .boxed()
                .gather(Gatherers.windowFixed(Math.ceilDiv(count, CONNECTIONS)))
                .gather(Gatherers.mapConcurrent(CONNECTIONS, numbers -> {
                    List<Party> parties = new ArrayList<>();
                    try (TillConnection admin = new TillConnection(wallet.url())) {
                        for (int number : numbers) {
                            String body = "{'label':'" + label + " " + number + "'}";
                            String created = admin.send(new Post(ADMIN, "/wallets", body));
                            String id = field(created, "id");
                            String secret = field(admin.send(secretOfWallet.apply(id)), field);
                            parties.add(new Party(id, field(created, "address"), secret));
                        }
                    }
                    return parties;
                }))
                .flatMap(List::stream)
                .toList();
    }

    private static Post tillKey(String shop) {
        String asset = "{'asset':'" + ASSET + "','maxCharge':'1000000000','maxEarn':'1000000000'}";
        return new Post(
                ADMIN, "/keys", "{'name':'%s','role':'till','shop':'%s','assets':[%s]}".formatted(shop, shop, asset));
    }

    private static Post card(String customer) {
        return new Post(ADMIN, "/wallets/" + customer + "/cards", "");
    }

    /** The first field with this name, at any depth. */
    private static String field(String json, String name) {
        try {
            return JSON.readTree(json).findPath(name).require().asText();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an answer is not JSON: " + json, e);
        }
    }
}
