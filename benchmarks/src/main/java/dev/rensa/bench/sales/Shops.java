package dev.rensa.bench.sales;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.request.PayoutEntry;
import dev.rensa.network.cluster.LocalWallet;
import java.util.List;
import java.util.stream.IntStream;

/** Shops with tills' keys, and customers with cards and points. Each sale spends one point, and has its number as memo. */
final class Shops {

    static final String ADMIN = "the-administrator-of-this-benchmark";

    private static final int SHOPS = 50;
    private static final String ASSET = "POINT";
    private static final Quantity POINTS_EACH = Quantity.of(1_000_000, ASSET);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A wallet with its card's code or its till's key. */
    private record Party(RensaWallet wallet, String secret) {}

    private final List<Party> shops;
    private final List<Party> customers;

    Shops(LocalWallet wallet, RensaWallet issuer, int customerCount) {
        issuer.define(NewAsset.of(ASSET, "Points")).sendAndWait();
        try (TillConnection admin = new TillConnection(wallet.url())) {
            shops = created(wallet, "shop", SHOPS).stream()
                    .map(shop -> new Party(shop, field(admin.send(tillKey(shop)), "secret")))
                    .toList();
            customers = created(wallet, "customer", customerCount).stream()
                    .map(customer -> new Party(customer, field(admin.send(card(customer)), "code")))
                    .toList();
        }
        issuer.payout(customers.stream()
                        .map(customer ->
                                PayoutEntry.of(POINTS_EACH, customer.wallet().address()))
                        .toList())
                .issuing()
                .sendAndWait();
    }

    /** A sale by card, with a till's key. */
    Post charge(int number) {
        return new Post(
                of(shops, number).secret(),
                "/sales",
                "{'order':'" + number + "','card':'" + of(customers, number).secret() + "','amount':1}");
    }

    /** A sale with the administrator's key. */
    Post redemption(int number) {
        return new Post(
                ADMIN,
                "/wallets/" + of(customers, number).wallet().id() + "/operations",
                "{'operations':[{'kind':'redeem','asset':'" + ASSET + "','amount':1,'memo':'" + number
                        + "','recipient':'" + of(shops, number).wallet().address() + "'}]}");
    }

    private static Party of(List<Party> parties, int number) {
        return parties.get(number % parties.size());
    }

    private static List<RensaWallet> created(LocalWallet wallet, String label, int count) {
        return IntStream.range(0, count)
                .parallel()
                .mapToObj(number -> wallet.client().wallets().create(NewWallet.labelled(label + " " + number)))
                .toList();
    }

    private static Post tillKey(RensaWallet shop) {
        String body = "{'name':'%s','role':'till','shop':'%s','assets':[{'asset':'%s','maxCharge':'1000000000'}]}"
                .formatted(shop.label(), shop.id(), ASSET);
        return new Post(ADMIN, "/keys", body);
    }

    private static Post card(RensaWallet customer) {
        return new Post(ADMIN, "/wallets/" + customer.id() + "/cards", "");
    }

    private static String field(String json, String name) {
        try {
            return JSON.readTree(json).required(name).asText();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("an answer is not JSON: " + json, e);
        }
    }
}
