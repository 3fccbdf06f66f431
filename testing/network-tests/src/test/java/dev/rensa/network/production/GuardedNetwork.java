package dev.rensa.network.production;

import dev.rensa.cli.training.TrainingGenesis;
import dev.rensa.client.Rensa;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.fixture.PostgresServer;
import dev.rensa.fixture.TestCertificate;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.ValidatorKeys;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.DevelopmentGenesis;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.member.Endpoint;
import dev.rensa.protocol.member.JoinText;
import dev.rensa.protocol.money.Amount;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A validator, a follower, a wallet on PostgreSQL and an explorer, set up as docs/operate/production.md asks. Each
 * service keeps its plain port beside the one with TLS, so that a test can compare them.
 */
final class GuardedNetwork implements AutoCloseable {

    static final String ADMIN_KEY = "the-key-of-the-administrator-of-a-test";

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final List<String> SERVICES = List.of("node", "wallet", "explorer");

    private final FundedAccount owner = new FundedAccount(0);

    /** In production, empty validators begin a ledger by themselves only on a recent genesis. */
    private final Genesis genesis = TrainingGenesis.of(
            "production",
            System.currentTimeMillis(),
            100,
            Block.MAX_TRANSACTION_BYTES / 8,
            List.of(new Allocation(owner.publicKey(), Amount.ofCoins(1_000_000))),
            new QuorumRules(ValidatorKeys.first(1), 60_000, RulesVersion.NEWEST));

    private final List<Integer> tlsPorts = LocalPorts.free(SERVICES.size());
    private final TestCertificate tls;
    private HttpClient http;
    private final PostgresServer postgres;
    private final LocalNetwork nodes;
    private final LocalWallet wallet;
    private final LocalExplorer explorer;

    GuardedNetwork(Path directory) throws IOException, GeneralSecurityException, InterruptedException {
        tls = TestCertificate.make(directory, "localhost");
        http = HttpClient.newBuilder().sslContext(tls.trusted()).build();
        nodes = LocalNetwork.ofValidators(directory, 1, 2, genesis, ofEveryNode());
        tls.serving(tlsPort("node")).forEach(follower()::set);

        Map<String, String> ofExplorer = new HashMap<>(tls.serving(tlsPort("explorer")));
        ofExplorer.putAll(toNode("explorer"));
        explorer = new LocalExplorer(nodes, "explorer", ofExplorer);

        postgres = PostgresServer.durable();
        Map<String, String> ofWallet = new HashMap<>(tls.serving(tlsPort("wallet")));
        ofWallet.putAll(postgres.settings("wallet"));
        ofWallet.put(LocalWallet.ADMIN_KEY_SETTING, ADMIN_KEY);
        ofWallet.putAll(toNode("wallet"));
        wallet = new LocalWallet(nodes, "wallet", ofWallet);
    }

    private Map<String, String> ofEveryNode() {
        return Map.of(
                "rensa.production", "true",
                "rensa.peer.tls.certificate", tls.certificate().toString(),
                "rensa.peer.tls.key", tls.key().toString(),
                "rensa.peer.tls.trust", tls.certificate().toString());
    }

    /** The settings with which a service reaches only the follower, over TLS. */
    private Map<String, String> toNode(String service) {
        return Map.of(
                "rensa." + service + ".nodes",
                nodeWithTls(),
                "quarkus.tls.nodes.trust-store.pem.certs",
                tls.certificate().toString());
    }

    String nodeWithTls() {
        return "https://localhost:" + tlsPort("node");
    }

    Path authority() {
        return tls.certificate();
    }

    void start() {
        nodes.start(2);
        wallet.start();
        explorer.start();
        wallet.awaitReady();
        explorer.awaitReady();
    }

    /** Gives all services another certificate and authority. {@link #http} then trusts only that one. */
    void renew(TestCertificate next) throws IOException, GeneralSecurityException {
        tls.replaceWith(next);
        http.shutdownNow();
        http = HttpClient.newBuilder().sslContext(tls.trusted()).build();
    }

    /** A production network has no faucet, so the owner pays. */
    void fund(RensaWallet recipient) {
        PublicKey key =
                Address.parse(recipient.address(), genesis.addressPrefix()).key();
        follower()
                .client()
                .submit(List.of(owner.transfer(genesis.networkHash(), key, Amount.ofCoins(10), Amount.ZERO)));
        Await.until(
                "the coins arrive",
                BOUND,
                nodes::summary,
                () -> recipient.coins().equals(Coins.of(10)));
    }

    /** Java's default client, which asks for HTTP/2 with and without TLS. It trusts the services' certificate. */
    HttpClient http() {
        return http;
    }

    /** The library on that client, over TLS. */
    Rensa client(String key) {
        return Rensa.builder(wallet().toString()).httpClient(http).apiKey(key).build();
    }

    /** The wallet's URL with TLS. */
    URI wallet() {
        return plainAndTls("wallet").getLast();
    }

    List<URI> plainAndTls(String service) {
        URI plain = List.of(follower().url(), wallet.url(), explorer.url()).get(SERVICES.indexOf(service));
        return List.of(plain, URI.create("https://127.0.0.1:" + tlsPort(service)));
    }

    LocalNode follower() {
        return nodes.nodes().getLast();
    }

    LocalWallet runningWallet() {
        return wallet;
    }

    LocalExplorer explorer() {
        return explorer;
    }

    /** Prepares a second wallet, on SQLite. */
    LocalWallet emptyWallet(String name) {
        return new LocalWallet(nodes, name, Map.of(LocalWallet.ADMIN_KEY_SETTING, ADMIN_KEY));
    }

    /** Prepares one node that has the certificate, but another genesis and no peer. */
    LocalNetwork newcomer() {
        return new LocalNetwork(nodes.directory().resolve("newcomer"), 1, DevelopmentGenesis.get(), ofEveryNode());
    }

    /** The follower's invitation, with its newest block. */
    JoinText invitation() {
        StatusView status = follower().client().status();
        return new JoinText(
                new Endpoint("127.0.0.1", follower().peerPort()),
                PublicKey.fromHex(status.nodeKey()),
                genesis.networkHash(),
                Optional.empty(),
                Optional.of(new JoinText.FinalBlock(status.height(), BlockHash.fromHex(status.tip()))));
    }

    private int tlsPort(String service) {
        return tlsPorts.get(SERVICES.indexOf(service));
    }

    @Override
    public void close() {
        http.shutdownNow();
        explorer.close();
        wallet.close();
        nodes.close();
        postgres.close();
    }
}
