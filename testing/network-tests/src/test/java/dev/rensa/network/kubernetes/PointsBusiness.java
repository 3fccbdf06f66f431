package dev.rensa.network.kubernetes;

import static dev.rensa.network.kubernetes.ProductionRelease.NETWORK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.event.EventSelection;
import dev.rensa.client.http.HttpCall;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.request.NewTill;
import dev.rensa.client.view.AccessKey;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** A company with points: its issuer, its limits, and four tills with a shop and a customer each. */
final class PointsBusiness {

    static final int TILLS = 4;

    private final RehearsalFolder folder;
    private final PublicProxy proxy;
    private final String adminKey;
    private final Rensa admin;
    private final WebhookReceiver receiver;
    private final List<Till> tills = new ArrayList<>();
    private final List<Thread> running = new ArrayList<>();

    PointsBusiness(RehearsalFolder folder, String adminKey) throws IOException, GeneralSecurityException {
        this.folder = folder;
        this.proxy = new PublicProxy(folder, HttpClient.Version.HTTP_2);
        this.adminKey = adminKey;
        this.admin =
                proxy.wallet().apiKey(adminKey).retryTime(Duration.ofMinutes(1)).build();
        this.receiver = new WebhookReceiver(folder);
        receiver.start();
    }

    void found() {
        command(
                "wallet",
                "import",
                "owner",
                "--words",
                folder.file("network/owner-words.txt").toString());
        RensaWallet issuer = admin.wallets().getOrCreate("issuer");
        command("pay", "10", "--from=owner", "--to=issuer", "--idempotency-key=first-coins");
        command(
                "asset",
                "create",
                Sale.ASSET,
                "--issuer=issuer",
                "--valid-months=6",
                "--controllable",
                "--utc-offset=+09:00");
        limit(issuer, """
            {"assets":[{"asset":"POINT","maxTransfer":"1000","maxDay":"1000000","approvalAbove":"500"}]}""");
        limit(wallet("owner"), """
            {"maxTransfer":10000000000,"approvalAbove":100000000}""");
        for (int till = 1; till <= TILLS; till++) {
            List<String> wallets = List.of(
                    issuer.id(),
                    admin.wallets().getOrCreate("customer-" + till).id(),
                    admin.wallets().getOrCreate("shop-" + till).id());
            if (!usesTokens(till)) {
                AccessKey key = admin.keys().create("till " + till, AccessKey.Role.SPENDER, wallets);
                folder.write("tills/" + till + ".key", key.secret().orElseThrow());
            }
        }
        folder.write(
                "webhooks/secret",
                admin.webhooks()
                        .create("shops", receiver.url(), EventSelection.of("asset-received.final"))
                        .secret()
                        .orElseThrow());
    }

    /** Gives each till a till's key, and its customer a card. A token cannot be a till, so one goes on as it is. */
    void handOutCards() throws IOException, InterruptedException {
        Quantity limit = Quantity.of(1_000_000, Sale.ASSET);
        for (int till = 1; till <= TILLS; till++) {
            if (!usesTokens(till)) {
                NewTill rights = NewTill.ofShop(wallet("shop-" + till).id())
                        .maxCharge(limit)
                        .maxEarn(limit);
                AccessKey key = admin.keys().create("card reader " + till, rights);
                String card = admin.cards()
                        .create(wallet("customer-" + till).id())
                        .code()
                        .orElseThrow();
                folder.write("tills/" + till + ".reader", key.secret().orElseThrow());
                folder.write("tills/" + till + ".card", card);
            }
        }
        connectCardReaders();
    }

    private void connectCardReaders() throws IOException, InterruptedException {
        for (int till = 1; till <= tills.size(); till++) {
            if (folder.has("tills/" + till + ".card")) {
                tills.get(till - 1).readCards(cardReader(till).till(), folder.read("tills/" + till + ".card"));
            }
        }
    }

    /** Runs the command line as the administrator. */
    String command(String... arguments) {
        RensaScript.Outcome outcome = proxy.commandLine(adminKey).run(arguments);
        assertThat(outcome.succeeded())
                .as("rensa %s: %s", List.of(arguments), outcome.output())
                .isTrue();
        return outcome.output();
    }

    Rensa admin() {
        return admin;
    }

    RensaWallet wallet(String reference) {
        return admin.wallets().find(reference).orElseThrow();
    }

    WebhookReceiver receiver() {
        return receiver;
    }

    List<Till> tills() {
        return tills;
    }

    /** The client of a till that may spend from its wallets. */
    Rensa client(int till) throws IOException, InterruptedException {
        Rensa.Builder client = connection(till);
        return (usesTokens(till)
                        ? client.bearerToken(proxy.tokens("till"))
                        : client.apiKey(folder.read("tills/" + till + ".key")))
                .build();
    }

    /** The client of a till that may only charge cards. */
    Rensa cardReader(int till) throws IOException, InterruptedException {
        return connection(till).apiKey(folder.read("tills/" + till + ".reader")).build();
    }

    private Rensa.Builder connection(int till) throws IOException, InterruptedException {
        HttpClient.Version version = till % 2 == 0 ? HttpClient.Version.HTTP_2 : HttpClient.Version.HTTP_1_1;
        PublicProxy connection = new PublicProxy(folder, version);
        assertThat(connection.version()).as("the protocol of till %d", till).isEqualTo(version);
        // A customer does not wait for the library's defaults of 30 s and 60 s.
        return connection.wallet().timeout(Duration.ofSeconds(5)).waitTime(Duration.ofSeconds(5));
    }

    void openTills() throws IOException, InterruptedException {
        while (tills.size() < TILLS) {
            tills.add(new Till(tills.size() + 1, folder, client(tills.size() + 1)));
        }
        if (running.isEmpty()) {
            connectCardReaders();
            tills.forEach(till -> running.add(till.open()));
        }
    }

    void closeTills() {
        tills.forEach(Till::close);
        NETWORK.await("each till has ended its sale", () -> running.stream().noneMatch(Thread::isAlive));
        running.clear();
    }

    /** Waits until each till has earned and spent points from now on. */
    void awaitSales() {
        Instant now = Instant.now();
        NETWORK.await(
                "each till has made two sales",
                () -> tills.stream()
                        .allMatch(till -> till.entries().stream()
                                        .filter(entry ->
                                                entry.paid() && entry.began().isAfter(now))
                                        .count()
                                >= 2));
    }

    private static boolean usesTokens(int till) {
        return till == TILLS;
    }

    private void limit(RensaWallet wallet, String policy) {
        admin.connection()
                .json(HttpCall.of("PUT", "wallets", wallet.id(), "policy").body(JsonObject.parse(policy)));
    }
}
