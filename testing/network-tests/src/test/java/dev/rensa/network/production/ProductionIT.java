package dev.rensa.network.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.TillDesk;
import dev.rensa.client.amount.Quantity;
import dev.rensa.client.error.RefusalException;
import dev.rensa.client.receipt.ReceiptVerifier;
import dev.rensa.client.request.NewAsset;
import dev.rensa.client.request.NewTill;
import dev.rensa.client.view.AccessKey;
import dev.rensa.client.view.Payment;
import dev.rensa.client.view.PayoutSummary;
import dev.rensa.fixture.TestCertificate;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.protocol.member.JoinText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The rehearsal without a cluster: production mode, TLS, PostgreSQL, API keys, and a client that prefers HTTP/2. It
 * also leads the native programs through assets, a sale and its refund, a workbook, a join and both backups.
 */
@Tag("postgres")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("long")
class ProductionIT {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String POINT = "POINT";
    private static final String PASSPHRASE = "a long passphrase of a backup";

    @TempDir
    static Path directory;

    private static GuardedNetwork network;
    private static RensaWallet cafe;

    @BeforeAll
    static void openTheCafe() throws Exception {
        network = new GuardedNetwork(directory);
        network.start();
        cafe = network.client(GuardedNetwork.ADMIN_KEY).wallets().getOrCreate("cafe");
        network.fund(cafe);
        cafe.define(NewAsset.of(POINT, "Points")).sendAndWait();
    }

    @AfterAll
    static void close() {
        network.close();
    }

    @Test
    void shouldAnswerAClientThatPrefersHttp2OverHttp11() throws Exception {
        Map<String, String> calls = Map.of("node", "/transactions", "wallet", "/keys", "explorer", "/api/tx");
        for (var call : calls.entrySet()) {
            for (URI service : network.plainAndTls(call.getKey())) {
                HttpResponse<String> answer =
                        network.http().send(json(service.resolve(call.getValue()), "{}"), BodyHandlers.ofString());

                assertThat(answer.version()).as(answer.toString()).isEqualTo(HttpClient.Version.HTTP_1_1);
                assertThat(answer.statusCode()).as(answer.toString()).isIn(400, 415);
                assertThat(answer.body()).contains("urn:rensa:problem:");
            }
        }
    }

    @Test
    void shouldLetATillRedeemOnceAndOnlyForItsCustomer() {
        Rensa admin = network.client(GuardedNetwork.ADMIN_KEY);
        RensaWallet hanako = admin.wallets().getOrCreate("hanako");
        cafe.issue(Quantity.of(500, POINT), hanako.address()).sendAndWait();
        Rensa till = network.client(admin.keys()
                .create("till", AccessKey.Role.SPENDER, List.of(hanako.id()))
                .secret()
                .orElseThrow());
        var sale = till.wallets().get(hanako.id()).redeem(Quantity.of(120, POINT), cafe.address());

        Payment paid = sale.sendAndWait();

        assertThat(sale.sendAndWait().id()).isEqualTo(paid.id());
        assertThat(hanako.balance(POINT)).isEqualTo(Quantity.of(380, POINT));
        assertThat(ReceiptVerifier.of(admin.genesis())
                        .verify(till.payments().receipt(paid.id()))
                        .operations())
                .hasSize(1);
        assertThatThrownBy(() -> till.wallets().get(cafe.id())).isInstanceOf(RefusalException.class);
        Await.until(
                "the explorer counts the sale",
                BOUND,
                () -> network.explorer().client().get("/api/assets").toString(),
                () -> network.explorer().client().get("/api/assets").toString().contains("\"redeemed\":120"));
    }

    @Test
    void shouldChargeACardAndRefundTheSale() {
        String stamp = "STAMP";
        cafe.define(NewAsset.of(stamp, "Stamps").controllable()).sendAndWait();
        Rensa admin = network.client(GuardedNetwork.ADMIN_KEY);
        RensaWallet customer = admin.wallets().createCustomer("Taro", "1001");
        String card = admin.cards().create(customer.id()).code().orElseThrow();
        AccessKey key = admin.keys().create("counter", NewTill.ofShop(cafe.id()).asset(stamp));
        TillDesk till = network.client(key.secret().orElseThrow()).till();
        cafe.issue(Quantity.of(50, stamp), customer.address()).sendAndWait();

        till.sale("4711", card)
                .spend(Quantity.of(30, stamp))
                .earn(Quantity.of(2, stamp))
                .sendAndWait(BOUND);
        assertThat(customer.balance(stamp)).isEqualTo(Quantity.of(22, stamp));

        till.refund("4711").sendAndWait(BOUND);
        assertThat(customer.balance(stamp)).isEqualTo(Quantity.of(50, stamp));
    }

    /** It calls the node's own command, because {@code ./rensa up --join} always runs that command from the jar. */
    @Test
    void shouldJoinWithTheSettingsThatTheCommandPrints() throws IOException {
        JoinText invitation = network.invitation();
        Path output = directory.resolve("join.log");
        String folder = directory.resolve("joined").toString();

        try (LocalNetwork newcomer = network.newcomer()) {
            LocalNode node = newcomer.nodes().getFirst();
            int status =
                    node.command(output, "join", invitation.toString(), folder).awaitEnd(BOUND);
            assertThat(status).as(Files.readString(output)).isZero();

            Files.readAllLines(output).stream()
                    .filter(line -> line.startsWith("rensa."))
                    .map(line -> line.split("=", 2))
                    .forEach(setting -> node.set(setting[0], setting[1]));
            node.start();
            node.awaitReady();

            long height = invitation.block().orElseThrow().height();
            Await.until(
                    "the new node has block " + height,
                    BOUND,
                    newcomer::summary,
                    () -> node.client().status().height() >= height);
            assertThat(node.client().status().networkHash())
                    .isEqualTo(invitation.network().toHex());
        }
    }

    @Test
    void shouldPayAWorkbook() throws Exception {
        // Two lines, of 30 and 12, for FundedAccount 1.
        Path workbook =
                Path.of(ProductionIT.class.getResource("/production/bonus.xlsx").toURI());

        PayoutSummary payout = cafe.payout(workbook).asset(POINT).issuing().sendAndWait();

        assertThat(payout.finalLines()).isEqualTo(2);
        assertThat(payout.quantity()).contains(Quantity.of(42, POINT));
    }

    @Test
    void shouldRestoreTheWalletsBackupIntoAnotherKindOfDatabase() throws Exception {
        HttpRequest request = json(network.wallet().resolve("/backup"), "{\"passphrase\":\"" + PASSPHRASE + "\"}");
        byte[] backup = network.http().send(request, BodyHandlers.ofByteArray()).body();

        try (LocalWallet restored = network.emptyWallet("restored")) {
            restored.start();
            restored.awaitReady();
            HttpResponse<String> answer = network.http().send(restore(restored.url(), backup), BodyHandlers.ofString());

            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            restored.confirmRestore();
            assertThat(restored.client().wallets().find("cafe").map(RensaWallet::address))
                    .contains(cafe.address());
        }
    }

    @Test
    void shouldBackUpARunningWalletAndRestoreItByCommands() throws IOException {
        String passphrase = Files.writeString(directory.resolve("passphrase"), PASSPHRASE + "\n")
                .toString();
        Path output = directory.resolve("wallet-commands.log");
        String folder = directory.resolve("wallet-backups").toString();
        String[] backup = {"backup", folder, "--passphrase-file", passphrase};
        String[] restore = {"restore", folder, "--passphrase-file", passphrase};

        try (LocalWallet next = network.emptyWallet("next")) {
            List<Integer> statuses = List.of(
                    network.runningWallet().command(output, backup).awaitEnd(BOUND),
                    next.command(output, restore).awaitEnd(BOUND),
                    next.command(output, restore).awaitEnd(BOUND),
                    next.command(output, backup).awaitEnd(BOUND));

            assertThat(statuses).as(Files.readString(output)).containsExactly(0, 0, 1, 0);
            assertThat(output).content().contains("The command failed: this wallet has wallets already");
        }
    }

    @Test
    void shouldLogAdministrativeActions() {
        network.client(GuardedNetwork.ADMIN_KEY).keys().create("logged", AccessKey.Role.READER, List.of(cafe.id()));

        assertThat(directory.resolve("wallet.log")).content().containsPattern("audit: key-created by .*logged");
    }

    @Test
    void shouldBackUpTheLedgerFromANodeThatItCanVerify() throws IOException {
        LocalNode node = network.follower();
        String folder = directory.resolve("backup").toString();
        Path output = directory.resolve("backup.log");
        String[] backup = {"backup", folder, "--from", network.nodeWithTls()};

        node.command(output, backup).awaitEnd(BOUND);
        assertThat(output).content().contains("does not answer", "SSLHandshakeException");
        node.command(output, Map.of("SSL_CERT_FILE", network.authority().toString()), backup)
                .awaitEnd(BOUND);
        node.command(output, "verify", folder).awaitEnd(BOUND);

        assertThat(Files.readString(output)).contains("The backup is valid").doesNotContain("Added 0 ");
    }

    /** Runs last, because the client of the other tests trusts only the first authority. */
    @Test
    @Order(Integer.MAX_VALUE)
    void shouldNameAnUnknownAuthorityAndFollowItsRenewal() throws Exception {
        String expiry = "rensa_tls_expiry_seconds{configuration=\"%s\",kind=\"%s\"";
        LocalNode node = network.follower();
        double formerExpiry = node.metric(expiry.formatted("peer", "certificate"));
        assertThat(network.explorer().metric(expiry.formatted("nodes", "authority")))
                .isEqualTo(formerExpiry)
                .isGreaterThan((double) Instant.now().getEpochSecond());
        URI walletStatus = network.wallet().resolve("/status");
        URI explorerNodes = network.plainAndTls("explorer").getLast().resolve("/api/nodes");

        TestCertificate next = TestCertificate.make(directory, "renewed");
        node.stop();
        next.serving(URI.create(network.nodeWithTls()).getPort()).forEach(node::set);
        node.start();
        awaitText(walletStatus, "its TLS certificate cannot be verified");
        awaitText(explorerNodes, "its TLS certificate cannot be verified");

        network.renew(next);
        awaitText(walletStatus, "\"in-use\"");
        awaitText(explorerNodes, "\"followedBy\":\"events\"");
        double nextExpiry = network.explorer().metric(expiry.formatted("nodes", "authority"));
        assertThat(nextExpiry).isGreaterThan(formerExpiry);
        Supplier<Double> peerExpiry = () -> node.metric(expiry.formatted("peer", "certificate"));
        Await.until(
                "the node has renewed its certificate for peers",
                BOUND,
                () -> "it expires at " + peerExpiry.get(),
                () -> peerExpiry.get() == nextExpiry);
    }

    private static void awaitText(URI url, String text) {
        Supplier<String> answer = () -> network.http()
                .sendAsync(administrative(url, "application/json").build(), BodyHandlers.ofString())
                .thenApply(HttpResponse::body)
                .exceptionally(Throwable::toString)
                .join();
        Await.until(url + " shows " + text, BOUND, answer, () -> answer.get().contains(text));
    }

    private static HttpRequest json(URI url, String body) {
        return administrative(url, "application/json")
                .POST(BodyPublishers.ofString(body))
                .build();
    }

    private static HttpRequest restore(URI wallet, byte[] backup) {
        String part = "--part\r\nContent-Disposition: form-data; name=";
        ByteArrayOutputStream form = new ByteArrayOutputStream();
        form.writeBytes((part + "\"passphrase\"\r\n\r\n" + PASSPHRASE + "\r\n").getBytes(StandardCharsets.UTF_8));
        form.writeBytes((part + "\"file\"; filename=\"backup\"\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        form.writeBytes(backup);
        form.writeBytes("\r\n--part--\r\n".getBytes(StandardCharsets.UTF_8));
        return administrative(wallet.resolve("/restore"), "multipart/form-data; boundary=part")
                .POST(BodyPublishers.ofByteArray(form.toByteArray()))
                .build();
    }

    private static HttpRequest.Builder administrative(URI url, String type) {
        return HttpRequest.newBuilder(url)
                .timeout(BOUND)
                .header("X-Rensa-Api-Key", GuardedNetwork.ADMIN_KEY)
                .header("Content-Type", type);
    }
}
