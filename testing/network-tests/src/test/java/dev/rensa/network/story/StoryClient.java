package dev.rensa.network.story;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The application in the story. It makes requests, and records what becomes of them. */
final class StoryClient implements AutoCloseable {

    private static final Set<String> UNSENT = Set.of("requested", "reserved", "signed");
    private static final String TRANSFERS = "/transfers?asset=all&payouts=true&limit=1000";

    private final StoryRun run;
    private final StoryWallet wallet;
    private final StoryReader reader;
    private final StoryEvents events;
    private final StoryWebhooks webhooks;
    private final FundedAccount stranger = new FundedAccount(0);
    private int requests;

    /** A request that can be repeated. */
    record Request(String path, String key, String body) {
        Request withBody(String other) {
            return new Request(path, key, other);
        }
    }

    StoryClient(StoryRun run, StoryWallet wallet, List<String> assets) throws IOException {
        this.run = run;
        this.wallet = wallet;
        reader = new StoryReader(run, wallet, assets);
        events = new StoryEvents(wallet, run.transcript());
        webhooks = new StoryWebhooks(wallet, run.transcript());
    }

    void open() {
        wallet.open();
        webhooks.register();
    }

    /** The stranger pays each party, without the wallet service. The caller makes the block. */
    void receiveCoins(NodeProbe node, Genesis genesis) {
        node.submit(Party.ALL.stream()
                .map(party -> Address.parse(wallet.address(party), genesis.addressPrefix())
                        .key())
                .map(key -> stranger.transfer(genesis.networkHash(), key, Amount.ofCoins(1_000), Amount.ZERO))
                .toList());
    }

    StoryReader reader() {
        return reader;
    }

    StoryEvents events() {
        return events;
    }

    Request request(String path, String body) {
        requests++;
        return new Request(path, "request-" + requests, body);
    }

    Request payment(Party payer, String recipient) {
        return request(wallet.path(payer) + "/transfers", line(recipient));
    }

    Request randomPayment(Party payer) {
        Stream<String> others =
                Party.ALL.stream().filter(party -> party != payer).map(wallet::address);
        return payment(
                payer,
                run.oneOf(Stream.concat(others, Stream.of(Party.STRANGER)).toList()));
    }

    /** The issuer pays the customer twice, the friend and the stranger. Each further field ends with a comma. */
    Request payout(String fields) {
        String lines = Stream.of(
                        wallet.address(Party.CUSTOMER),
                        wallet.address(Party.FRIEND),
                        Party.STRANGER,
                        wallet.address(Party.CUSTOMER))
                .map(this::line)
                .collect(Collectors.joining(","));
        return request(wallet.path(Party.ISSUER) + "/payouts", "{%s'lines':[%s]}".formatted(fields, lines));
    }

    private String line(String recipient) {
        return "{'recipient':'%s','amount':%d,'memo':%s}".formatted(recipient, run.amount(), run.memo());
    }

    /** Returns the id in the answer, once the node has the request's transactions. */
    String send(Request request) {
        return send(wallet.http(), request);
    }

    /** The answer's state depends on the moment, so only its status and its id are recorded. */
    String send(StoryHttp caller, Request request) {
        HttpResponse<byte[]> response = post(caller, request);
        String id = StoryHttp.success(response).path("id").asText();
        run.transcript().add("POST " + request.path(), TextNode.valueOf(response.statusCode() + " " + id));
        awaitSubmissions();
        return id;
    }

    /** Records the whole answer to a request that starts no payment, such as a repeated or a refused one. */
    void recordAnswer(Request request) {
        recordAnswer(wallet.http(), request);
    }

    void recordAnswer(StoryHttp caller, Request request) {
        HttpResponse<byte[]> response = post(caller, request);
        run.transcript().add("POST " + request.path() + " " + response.statusCode(), StoryHttp.content(response));
    }

    private static HttpResponse<byte[]> post(StoryHttp caller, Request request) {
        boolean takesKey =
                request.path().matches(".*/(transfers|operations|payouts|refunds|faucet|holds|holds/.*)(\\?.*)?");
        return (takesKey ? caller.with("Idempotency-Key", request.key()) : caller)
                .send("POST", request.path(), request.body());
    }

    void awaitSubmissions() {
        wallet.http()
                .await(
                        TRANSFERS,
                        "the node has all transfers",
                        list -> states(list).noneMatch(UNSENT::contains));
    }

    /** Waits until no transfer is open, and records the lists and the new events. */
    void recordOutcome() {
        wallet.http()
                .await(
                        TRANSFERS,
                        "all transfers have ended",
                        list -> states(list).allMatch(Set.of("final", "failed", "replaced", "expired")::contains));
        recordProgress();
    }

    private static Stream<String> states(JsonNode list) {
        return list.path("transfers")
                .valueStream()
                .map(transfer -> transfer.path("state").asText());
    }

    /** The lists come first, because they number the ids by which the events are sorted. */
    private void recordProgress() {
        wallet.awaitBooks();
        reader.recordLists();
        webhooks.expect(events.recordNew());
    }

    void recordWebhooks() {
        webhooks.recordNew();
    }

    void recordEverything() {
        recordProgress();
        reader.recordEverything();
        events.assertReplays();
        recordWebhooks();
    }

    @Override
    public void close() {
        webhooks.close();
    }
}
