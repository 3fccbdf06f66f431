package dev.rensa.network.story;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.fixture.TestPostgres;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalService;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.network.released.WalletContent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The wallet service of one run as its operator sees it, through restarts and restores. */
final class StoryWallet implements AutoCloseable {

    private static final String PASSPHRASE = "the backup of the story";

    private final StoryRun run;
    private final LocalNetwork network;
    private final Map<String, String> settings = new HashMap<>();
    private final Map<Party, JsonNode> wallets = new EnumMap<>(Party.class);
    private final @Nullable TestPostgres postgres;
    private LocalWallet service;
    private String adminKey;
    private int databases;

    StoryWallet(StoryRun run, LocalNetwork network) throws IOException {
        this.run = run;
        this.network = network;
        // The wallet refuses the shared server, which does not wait for its disk.
        this.postgres = run.database() == StoryRun.Database.POSTGRES ? TestPostgres.own() : null;
        Path secret =
                Files.writeString(run.home().resolve("master.secret"), "the master secret of the wallet in the story");
        set("master-secret-file", secret.toString());
        set("nodes", network.nodes().getFirst().url().toString());
        set("access.admin-key", LocalService.ADMIN_KEY);
        set("confirmations", "2");
        set("webhooks.allowed-hosts", "127.0.0.1");
        set("resubmit-interval", "1s");
        useEmptyDatabase();
    }

    /** Changes a setting below {@code rensa.wallet} for the next start. */
    void set(String setting, String value) {
        settings.put("rensa.wallet." + setting, value);
    }

    private void useEmptyDatabase() {
        databases++;
        if (postgres != null) {
            set("postgresql.enabled", "true");
            set("postgresql.url", postgres.freshUrl());
            set("postgresql.username", "postgres");
        }
    }

    /** Starts the service for the first time, and imports the wallets of all parties. */
    void open() {
        start();
        adminKey = http(LocalService.ADMIN_KEY)
                .succeed("POST", "/keys", "{'name':'office','role':'admin'}")
                .path("secret")
                .asText();
        for (Party party : Party.ALL) {
            wallets.put(
                    party,
                    http().succeed(
                                    "POST",
                                    "/wallets",
                                    "{'label':'%s','mnemonic':'%s'}"
                                            .formatted(party, party.words().words())));
        }
        http().await(
                        "/received/search",
                        "the import has ended",
                        search -> !search.path("running").asBoolean());
    }

    void start() {
        service = new LocalWallet(network, "wallet-" + databases, settings);
        service.start(run.program());
        service.awaitReady();
    }

    byte[] backUp() {
        return http().send("POST", "/backup", "{'passphrase':'%s'}".formatted(PASSPHRASE))
                .body();
    }

    void restore(byte[] backup) {
        stop();
        useEmptyDatabase();
        start();
        new WalletContent(service.url(), LocalService.ADMIN_KEY).restore(backup, PASSPHRASE);
        // The last release asks for no confirmation.
        if (service.client().status().obstacles().contains("restore-unconfirmed")) {
            service.confirmRestore();
        }
    }

    boolean wasRestored() {
        return databases > 1;
    }

    /** Waits until the wallet has read the newest block of its node, and returns the block's height. */
    long awaitNewestBlock() {
        NodeProbe node = network.nodes().getFirst().client();
        return http().await(
                        "/status",
                        "the wallet has read the newest block",
                        status -> status.path("followedHeight").asLong()
                                == node.status().height())
                .path("followedHeight")
                .asLong();
    }

    /** The same for the books, which give statements their rows and transfers the times of their blocks. */
    long awaitBooks() {
        long height = awaitNewestBlock();
        for (Party party : Party.ALL) {
            http().await(
                            path(party) + "/balance",
                            "the books have block " + height,
                            books -> books.path("height").asLong() == height);
        }
        return height;
    }

    void awaitRecovery() {
        http().await("/status", "the recovery has ended", status -> !status.has("recovery"));
    }

    StoryHttp http() {
        return http(adminKey);
    }

    StoryHttp http(String key) {
        return new StoryHttp(service.url()).with("X-Rensa-Api-Key", key);
    }

    String id(Party party) {
        return wallets.get(party).path("id").asText();
    }

    String path(Party party) {
        return "/wallets/" + id(party);
    }

    String address(Party party) {
        return wallets.get(party).path("address").asText();
    }

    void stop() {
        if (service != null) {
            service.stop();
        }
    }

    @Override
    public void close() {
        stop();
        if (postgres != null) {
            postgres.close();
        }
    }
}
