import java.util.UUID;
import wallet.ApiClient;
import wallet.ApiException;
import wallet.api.PayoutsApi;
import wallet.api.SalesApi;
import wallet.api.TransfersApi;
import wallet.model.NewPayout;
import wallet.model.NewPayoutLine;
import wallet.model.NewSale;
import wallet.model.NewTransfer;
import wallet.model.Problem;

/** A shop's calls with the Java clients of openapi-generator. RestToolsIT sets the variables, and checks the output. */
class Shop {
    private static final String WAIT = "wait=50";

    void main() throws Exception {
        String shop = System.getenv("SHOP");
        String customer = System.getenv("CUSTOMER");
        String order = UUID.randomUUID().toString();
        var client = new ApiClient().setRequestInterceptor(it -> it.header("X-Rensa-Api-Key", System.getenv("KEY")));
        client.updateBaseUri(System.getenv("WALLET"));
        var transfers = new TransfersApi(client);

        var payment = new NewTransfer().recipient(customer).amount(5L).memo(order);
        IO.println("transfer " + transfers.createTransfer(shop, payment, order, WAIT).getState());
        var line = new NewPayoutLine().recipient(customer).quantity("7").memo(order);
        var payout = new PayoutsApi(client)
                .createPayout(shop, order + "-2", new NewPayout().addLinesItem(line), null, "POINT", "issue", null, WAIT);
        IO.println("payout " + payout.getQuantity() + " " + payout.getSymbol());
        var sales = new SalesApi(client);
        sales.createSale(new NewSale().order(order + "-3").card(System.getenv("CARD")).asset("POINT").quantity("7"), shop, WAIT);
        IO.println("sale " + sales.getSale(order + "-3", shop, WAIT).getState());

        int listed = 0;
        String next = null;
        do {
            var page = transfers.listTransfers(shop, "all", next, null, null, null, 1, order, null, null, null, null, null, null, null);
            listed += page.getTransfers().size();
            next = page.getNext();
        } while (next != null);
        IO.println("listed " + listed);
        try {
            transfers.createTransfer(shop, new NewTransfer().recipient(customer).coins("1000000"), null, null);
        } catch (ApiException e) {
            IO.println("refused " + client.getObjectMapper().readValue(e.getResponseBody(), Problem.class).getCode());
        }

        var nodeClient = new node.ApiClient();
        nodeClient.updateBaseUri(System.getenv("NODE"));
        var explorerClient = new explorer.ApiClient();
        explorerClient.updateBaseUri(System.getenv("EXPLORER"));
        String hash = new node.api.DefaultApi(nodeClient).block("1").getHash();
        IO.println("block " + new explorer.api.ChainResourceApi(explorerClient).getBlock(hash).getHeight());
    }
}
