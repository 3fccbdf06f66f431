package dev.rensa.network.story;

import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.protocol.genesis.Genesis;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** The part of the story on a network that mines. The story mines each block itself, so both runs have the same heights. */
final class CoinStory {

    private static final Genesis GENESIS = TestGenesis.of("Story of coins", 2, 1 << 20, List.of(new FundedAccount(0)));

    private final StoryRun run;
    private final LocalNetwork network;
    private final NodeProbe node;
    private final StoryWallet wallet;
    private final StoryClient client;

    private CoinStory(StoryRun run, LocalNetwork network, StoryWallet wallet, StoryClient client) {
        this.run = run;
        this.network = network;
        this.node = network.nodes().getFirst().client();
        this.wallet = wallet;
        this.client = client;
    }

    static void play(StoryRun run) throws IOException {
        Map<String, String> settings = Map.of("rensa.mining.mode", "manual", "rensa.lab.enabled", "true");
        try (LocalNetwork network = new LocalNetwork(run.home(), 2, GENESIS, settings);
                StoryWallet wallet = new StoryWallet(run, network);
                StoryClient client = new StoryClient(run, wallet, List.of())) {
            network.start(2);
            CoinStory story = new CoinStory(run, network, wallet, client);
            story.pay();
            story.payFromASecondAccount();
            story.approve();
            story.raiseAFee();
            story.reorganise();
        }
    }

    private void pay() {
        run.transcript().beginChapter("payments");
        client.open();
        client.receiveCoins(node, GENESIS);
        confirm();
        for (Party payer : Party.ALL) {
            for (int left = run.random().nextInt(1, 4); left > 0; left--) {
                client.send(client.randomPayment(payer));
            }
            confirm();
        }
        client.reader().divideTime();

        StoryClient.Request payout = client.payout("");
        client.send(payout);
        confirm();
        client.recordAnswer(payout);
        client.recordAnswer(payout.withBody(client.payout("").body()));
        client.recordAnswer(paymentToShop(Party.FRIEND, "'coins':'5000'"));
    }

    private void payFromASecondAccount() {
        run.transcript().beginChapter("second account");
        String address = wallet.http()
                .succeed("POST", wallet.path(Party.CUSTOMER) + "/accounts", "")
                .path("address")
                .asText();
        client.send(client.payment(Party.CUSTOMER, address));
        confirm();
        client.send(paymentToShop(Party.CUSTOMER, "'account':1,'amount':3,'fee':1"));
        confirm();
    }

    private void approve() {
        run.transcript().beginChapter("approvals");
        wallet.http().succeed("PUT", wallet.path(Party.FRIEND) + "/policy", "{'approvalAbove':1000}");
        StoryHttp clerk = wallet.http(wallet.http()
                .succeed("POST", "/keys", "{'name':'clerk','role':'spender'}")
                .path("secret")
                .asText());
        for (String decision : List.of("approve", "refuse")) {
            String approval = client.send(clerk, paymentToShop(Party.FRIEND, "'amount':2000"));
            client.send(client.request("/approvals/" + approval + "/" + decision, ""));
        }
        confirm();
    }

    private void raiseAFee() {
        run.transcript().beginChapter("higher fee");
        StoryClient.Request payment = client.randomPayment(Party.CUSTOMER);
        String path = payment.path() + "/" + client.send(payment);
        client.send(client.request(path + "/fee", "{'fee':5000}"));
        client.recordEverything();
        confirm();
        client.recordAnswer(payment);
    }

    /** A longer branch undoes a reward and two payments. One payment is mined again, and the other has expired. */
    private void reorganise() {
        run.transcript().beginChapter("reorganisation");
        network.awaitAgreement();
        NodeProbe rival = network.nodes().getLast().client();
        StoryHttp lab = new StoryHttp(node.base());
        lab.succeed("PUT", "/lab/links/" + rival.status().nodeKey(), "{'cut':true}");
        Patience.until("the nodes are apart", () -> node.status().peers() == 0);
        client.send(paymentToShop(Party.CUSTOMER, "'amount':7"));
        String late = client.send(paymentToShop(
                Party.CUSTOMER, "'amount':8,'validUntil':" + (node.status().height() + 2)));
        mine();
        client.recordEverything();

        rival.mine(2, Party.STRANGER);
        lab.succeed("DELETE", "/lab/links", "");
        network.awaitAgreement();
        wallet.awaitNewestBlock();
        wallet.http()
                .await(
                        "/transfers/" + late,
                        "the node has refused the late payment",
                        transfer -> transfer.path("reasonCode").asText().equals("expired"));
        confirm();
        client.recordEverything();
    }

    private StoryClient.Request paymentToShop(Party payer, String fields) {
        return client.request(
                wallet.path(payer) + "/transfers",
                "{'recipient':'%s',%s}".formatted(wallet.address(Party.SHOP), fields));
    }

    private void confirm() {
        mine();
        node.mine(1, Party.STRANGER);
        client.recordOutcome();
    }

    private void mine() {
        node.mine(1, wallet.address(Party.ISSUER));
        wallet.awaitNewestBlock();
    }
}
