package dev.rensa.network.story;

import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of the story on a network of validators: assets, sales and both restores. */
final class ShopStory {

    private static final Duration SALE_VALIDITY = Duration.ofMinutes(2);

    private final StoryRun run;
    private final SteppedValidator ledger;
    private final StoryWallet wallet;
    private final StoryClient client;
    private final List<StoryClient.Request> paid = new ArrayList<>();
    private final List<StoryClient.Request> sold = new ArrayList<>();
    private String tillKey;
    private String card;

    private ShopStory(StoryRun run, SteppedValidator ledger, StoryWallet wallet, StoryClient client) {
        this.run = run;
        this.ledger = ledger;
        this.wallet = wallet;
        this.client = client;
    }

    static void play(StoryRun run) throws IOException {
        try (SteppedValidator ledger = new SteppedValidator(run);
                StoryWallet wallet = new StoryWallet(run, ledger.network());
                StoryClient client = new StoryClient(run, wallet, List.of("POINT", "GIFT"))) {
            ledger.start();
            ShopStory story = new ShopStory(run, ledger, wallet, client);
            story.issue();
            story.move();
            story.sell();
            story.cancel();
            story.restoreTheLedger();
            story.restoreTheWallet();
            story.letPointsExpire();
        }
    }

    private void issue() {
        run.transcript().beginChapter("assets");
        client.open();
        client.receiveCoins(ledger.client(), ledger.genesis());
        finish(Party.ALL.size());
        pay(operations(Party.ISSUER, definition("POINT", 0), definition("GIFT", 2)));
        pay(operations(
                Party.ISSUER,
                operation("issue", "POINT", Party.CUSTOMER, 2_000),
                operation("issue", "GIFT", Party.CUSTOMER, 1_000),
                operation("issue", "GIFT", Party.FRIEND, 1_000)));
        pay(client.payout("'asset':'POINT','kind':'issue','lastDay':'%s',"
                .formatted(run.today().plusDays(1))));
    }

    private String definition(String symbol, int decimals) {
        return "{'kind':'define','definition':{'symbol':'%s','decimals':%d,'utcOffsetMinutes':%d,'controllable':true}}"
                .formatted(symbol, decimals, run.zone().getTotalSeconds() / 60);
    }

    private void move() {
        run.transcript().beginChapter("payments");
        Party.ALL.forEach(payer -> pay(client.randomPayment(payer)));
        client.reader().divideTime();
        client.send(client.payout(""));
        finish(4);
        pay(gift(Party.CUSTOMER, Party.FRIEND));
        pay(operations(Party.FRIEND, operation("redeem", "GIFT", Party.SHOP, run.amount())));
        pay(control("freeze", ""));
        client.recordAnswer(gift(Party.FRIEND, Party.CUSTOMER));
        pay(control("reclaim", ",'amount':5,'recipient':'%s'".formatted(wallet.address(Party.SHOP))));
        pay(control("unfreeze", ""));
    }

    private void sell() {
        run.transcript().beginChapter("sales");
        card = wallet.http()
                .succeed("POST", wallet.path(Party.CUSTOMER) + "/cards", "")
                .path("code")
                .asText();
        String till = "{'name':'till','role':'till','shop':'%s','assets':[{'asset':'POINT'}]}"
                .formatted(wallet.id(Party.SHOP));
        tillKey = wallet.http().succeed("POST", "/keys", till).path("secret").asText();
        sell("earns", "earnAmount");
        sell("spends", "amount");
        sell("returned", "amount", "earnAmount");
        sell("kept", "amount", "earnAmount");
        refund("returned", "{'amount':5}");
        refund("returned", "{}");
    }

    private void cancel() {
        run.transcript().beginChapter("cancellations");
        cancel(client.randomPayment(Party.FRIEND));
        cancel(gift(Party.FRIEND, Party.CUSTOMER));

        client.send(till(), sale("cancelled", "amount", "earnAmount"));
        String transfer = till().get("/sales/cancelled").path("transferId").asText();
        client.send(till(), client.request("/sales/cancelled/refunds", "{}"));
        awaitCancellation(transfer);
        finish(1);
    }

    private void cancel(StoryClient.Request request) {
        paid.add(request);
        String transfer = client.send(request);
        client.send(client.request(wallet.path(Party.FRIEND) + "/transfers/" + transfer + "/cancel", ""));
        awaitCancellation(transfer);
        finish(1);
    }

    private void awaitCancellation(String id) {
        wallet.http()
                .await(
                        "/transfers/" + id,
                        "the node has the cancellation",
                        transfer -> transfer.path("cancelling").asBoolean()
                                && ledger.client()
                                        .transaction(
                                                transfer.path("transactionId").asText())
                                        .isPresent());
    }

    /** One account makes all lost payments, so that the wallet repeats them in a known order. */
    private void restoreTheLedger() throws IOException {
        run.transcript().beginChapter("after the ledger's backup");
        ledger.backUp();
        pay(client.payment(Party.CUSTOMER, wallet.address(Party.SHOP)));
        pay(gift(Party.CUSTOMER, Party.FRIEND));
        sell("lost", "amount");
        Instant finalAt = Instant.now();
        review();

        run.transcript().beginChapter("restarted");
        wallet.stop();
        wallet.start();
        review();

        run.transcript().beginChapter("restored ledger");
        wallet.stop();
        wallet.set("trusted-block", ledger.restore());
        // Otherwise the machine's speed would decide whether the wallet signs the lost sale again.
        Await.until(
                "the lost sale's deadline has passed",
                SALE_VALIDITY.plus(Patience.BOUND),
                finalAt::toString,
                () -> Instant.now().isAfter(finalAt.plus(SALE_VALIDITY)));
        // Without a contradicting block, the wallet would first take its node for a lagging one.
        client.receiveCoins(ledger.client(), ledger.genesis());
        ledger.makeBlock();
        wallet.start();
        finish(3);
        wallet.awaitRecovery();
        // This block has the lost sale's height. A payment there would be sorted against the orphaned one by their ids.
        pay(operations(Party.ISSUER, definition("SPARE", 0)));
        refund("kept", "{'amount':5}");
        review();
    }

    private void restoreTheWallet() {
        run.transcript().beginChapter("after the wallet's backup");
        byte[] backup = wallet.backUp();
        List<StoryClient.Request> repeated =
                List.of(client.randomPayment(Party.SHOP), gift(Party.FRIEND, Party.CUSTOMER));
        repeated.forEach(this::pay);
        client.send(client.payment(Party.FRIEND, wallet.address(Party.SHOP)));
        finish(1);
        sell("forgotten", "amount", "earnAmount");
        client.recordWebhooks();

        run.transcript().beginChapter("restored wallet");
        wallet.restore(backup);
        wallet.awaitNewestBlock();
        wallet.awaitRecovery();
        awaitSale("forgotten");
        client.events().restartAfterGap();
        client.recordOutcome();
        for (StoryClient.Request request : repeated) {
            client.send(request);
            client.recordOutcome();
        }
        refund("forgotten", "{}");
        review();
    }

    private void letPointsExpire() {
        run.transcript().beginChapter("expiry");
        ledger.client().moveClock(Instant.now().plus(Duration.ofDays(3)));
        finish(0);
        client.recordEverything();
    }

    /** Repeats all requests, which must pay nothing, and reads everything. */
    private void review() {
        wallet.awaitRecovery();
        paid.forEach(client::recordAnswer);
        sold.forEach(sale -> client.recordAnswer(till(), sale));
        paid.stream()
                .filter(request -> request.body().contains("'amount':"))
                .forEach(request ->
                        client.recordAnswer(request.withBody(request.body().replace("'amount':", "'amount':1"))));
        client.recordEverything();
    }

    private StoryClient.Request gift(Party giver, Party recipient) {
        return operations(giver, operation("transfer", "GIFT", recipient, run.amount()));
    }

    private StoryClient.Request control(String kind, String fields) {
        return operations(
                Party.ISSUER,
                "{'kind':'%s','asset':'GIFT','holder':'%s'%s}".formatted(kind, wallet.address(Party.FRIEND), fields));
    }

    private String operation(String kind, String asset, Party recipient, int amount) {
        return "{'kind':'%s','asset':'%s','recipient':'%s','amount':%d,'memo':%s}"
                .formatted(kind, asset, wallet.address(recipient), amount, run.memo());
    }

    private StoryClient.Request operations(Party sender, String... operations) {
        return client.request(
                wallet.path(sender) + "/operations", "{'operations':[%s]}".formatted(String.join(",", operations)));
    }

    private void pay(StoryClient.Request request) {
        paid.add(request);
        client.send(request);
        finish(1);
    }

    private StoryClient.Request sale(String order, String... amounts) {
        String fields = Stream.of(amounts)
                .map(name -> "'%s':%d".formatted(name, run.amount()))
                .collect(Collectors.joining(","));
        return client.request("/sales", "{'order':'%s','card':'%s',%s}".formatted(order, card, fields));
    }

    /** Spending and earning take one block each. */
    private void sell(String order, String... amounts) {
        sold.add(sale(order, amounts));
        client.send(till(), sold.getLast());
        for (int block = 0; block < amounts.length; block++) {
            makeBlock(1);
        }
        awaitSale(order);
        client.recordOutcome();
    }

    private void refund(String order, String body) {
        client.send(till(), client.request("/sales/" + order + "/refunds", body));
        makeBlock(1);
        awaitSale(order);
        client.recordOutcome();
    }

    private void awaitSale(String order) {
        run.transcript()
                .add(
                        "sale " + order,
                        till().await(
                                        "/sales/" + order,
                                        "the sale has ended",
                                        sale -> !sale.findValuesAsText("state").contains("pending")
                                                && !sale.path("earnState")
                                                        .asText()
                                                        .equals("pending")
                                                && !sale.path("recovering").asBoolean()));
    }

    private StoryHttp till() {
        return wallet.http(tillKey);
    }

    private void finish(int transactions) {
        makeBlock(transactions);
        client.recordOutcome();
    }

    private void makeBlock(int transactions) {
        ledger.awaitPending(transactions);
        client.awaitSubmissions();
        ledger.makeBlock();
    }
}
