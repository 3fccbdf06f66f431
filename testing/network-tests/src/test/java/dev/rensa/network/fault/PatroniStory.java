package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.client.RensaWallet;
import dev.rensa.client.request.NewWallet;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.network.fault.PatroniCluster.Member;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.assertj.core.util.Throwables;

/**
 * Two wallet replicas and an explorer on a distant Patroni cluster, under load. After each fault all accounts pay again
 * without an operator. {@link PatroniIT} starts it.
 */
final class PatroniStory {

    private static final int PAYERS = 8;

    /** Of one replica during an outage, as docs/operate/postgresql.md states it. */
    private static final int MAX_CONNECTIONS = 34;

    private final Path directory;
    private final Path servers;
    private final FundedAccount treasury = new FundedAccount(0);
    private final Genesis genesis =
            TestGenesis.ofValidators("patroni", 1, 100, Block.MAX_TRANSACTION_BYTES / 4, List.of(treasury));
    private final String recipient = new Address(genesis.addressPrefix(), new FundedAccount(1).publicKey()).toString();
    private final List<SteadyPayer> payers = new ArrayList<>();
    private final Map<String, List<Double>> seconds = new LinkedHashMap<>();

    private PatroniStory(Path directory, Path servers) {
        this.directory = directory;
        this.servers = servers;
    }

    /** Takes a folder for the services, and one for the database servers. */
    static void main(String[] folders) {
        PatroniStory story = new PatroniStory(Path.of(folders[0]), Path.of(folders[1]));
        int status = 1;
        try (DistantMachines machines = new DistantMachines()) {
            double roundTrip = machines.roundTripMillis();
            System.out.printf(Locale.ROOT, "round trip to a server: %.1f ms%n", roundTrip);
            assertThat(roundTrip).isGreaterThan(2);
            story.play(machines);
            status = 0;
        } catch (Exception | AssertionError e) {
            System.out.println(Throwables.getStackTrace(e));
        } finally {
            story.printTimes();
            System.exit(status);
        }
    }

    private void printTimes() {
        seconds.forEach((what, times) -> {
            Collections.sort(times);
            System.out.printf(
                    Locale.ROOT,
                    "%s: median %.1f s (%.1f to %.1f)%n",
                    what,
                    times.get(times.size() / 2),
                    times.getFirst(),
                    times.getLast());
        });
    }

    private void play(DistantMachines machines) throws Exception {
        try (PatroniCluster cluster = new PatroniCluster(servers, machines);
                LocalNetwork network = LocalNetwork.ofValidators(directory, 1, 1, genesis, Map.of())) {
            cluster.start();
            network.start(1);
            LocalNode node = network.nodes().getFirst();
            Map<String, String> settings = walletSettings(cluster, node);
            try (LocalWallet first = new LocalWallet(network, "wallet-1", settings);
                    LocalWallet second = new LocalWallet(network, "wallet-2", settings);
                    LocalExplorer explorer = LocalExplorer.start(network, cluster.createDatabase("explorer"))) {
                List<LocalWallet> replicas = List.of(first, second);
                replicas.forEach(LocalWallet::start);
                replicas.forEach(LocalWallet::awaitReady);
                startPayers(replicas, node);

                for (int round = 0; round < Integer.getInteger("patroni.rounds", 1); round++) {
                    freeze(first);
                    freeze(second);
                    losePrimary(cluster, () -> awaitIndex(explorer, node));
                    loseStandbys(cluster, replicas);
                }

                long paid = payers.stream().mapToLong(SteadyPayer::finish).sum();
                System.out.println(paid + " payments");
                replicas.forEach(LocalWallet::awaitAllWorkDone);
                explorer.awaitAllWorkDone();
                assertThat(node.client().account(recipient).balance()).isEqualTo(paid);
            }
        }
    }

    private void freeze(LocalWallet replica) throws IOException {
        PatroniCluster.signal("STOP", replica.processId());
        try {
            measure("frozen replica, until all accounts pay", this::awaitPayments);
        } finally {
            PatroniCluster.signal("CONT", replica.processId());
        }
        replica.awaitReady();
        awaitPayments();
    }

    private void losePrimary(PatroniCluster cluster, Runnable awaitIndex) throws IOException {
        // In the first round this server is also the first one in the URLs.
        Member vanished = cluster.primary();
        vanished.vanish();
        awaitRecovery("vanished primary", cluster.besides(vanished));
        awaitIndex.run();
        reboot(cluster, vanished);

        Member demoted = cluster.primary();
        cluster.switchOver(demoted);
        awaitRecovery("switchover", cluster.besides(demoted));
        awaitIndex.run();
        cluster.awaitWhole();

        Member killed = cluster.primary();
        killed.kill();
        awaitRecovery("killed primary", cluster.besides(killed));
        awaitIndex.run();
        reboot(cluster, killed);

        Member frozen = cluster.primary();
        frozen.freeze();
        awaitRecovery("frozen primary", cluster.besides(frozen));
        awaitIndex.run();
        reboot(cluster, frozen);
    }

    private void loseStandbys(PatroniCluster cluster, List<LocalWallet> replicas) throws IOException, SQLException {
        Member primary = cluster.primary();
        Member vanished = cluster.synchronousStandby();
        vanished.vanish();
        awaitRecovery("vanished standby", List.of(primary));
        reboot(cluster, vanished);

        for (Member standby : cluster.besides(primary)) {
            standby.kill();
        }
        measure("no standby, until both replicas report it", () -> awaitStall(replicas, "database"));
        // By then the first commits have timed out.
        awaitStall(replicas, "lease");
        for (LocalWallet replica : replicas) {
            assertThat(replica.passes("ready")).isFalse();
            assertThat(replica.passes("live")).isTrue();
            assertThat(replica.client().status().json().toString()).contains("cannot-write", "synchronous standby");
        }
        long connections = primary.number("SELECT COUNT(*) FROM pg_stat_activity WHERE usename = 'rensa_wallet'");
        System.out.println(connections + " connections without a standby");
        assertThat(connections).isLessThanOrEqualTo((long) replicas.size() * MAX_CONNECTIONS);
        for (Member standby : cluster.besides(primary)) {
            standby.start();
        }
        awaitRecovery("returning standby", List.of(primary));
        cluster.awaitWhole();
        replicas.forEach(LocalWallet::awaitReady);
    }

    private static void reboot(PatroniCluster cluster, Member member) throws IOException {
        member.kill();
        member.start();
        cluster.awaitWhole();
    }

    private static void awaitStall(List<LocalWallet> replicas, String task) {
        String series = "rensa_task_stalled{task=\"" + task + "\",waits_for=\"standby\"";
        Patience.await()
                .alias(series)
                .pollInterval(Duration.ofMillis(250))
                .until(() -> replicas.stream().allMatch(replica -> replica.metric(series) == 1));
    }

    private void awaitRecovery(String fault, List<Member> candidates) {
        measure(fault + ", until the database is writable", () -> PatroniCluster.awaitCommit(candidates));
        measure(fault + ", from then until all accounts pay", this::awaitPayments);
    }

    /** The second payment of each account is certainly requested after this call. */
    private void awaitPayments() {
        payers.stream()
                .collect(Collectors.toMap(payer -> payer, payer -> payer.paid() + 2))
                .forEach(SteadyPayer::awaitPaid);
    }

    private static void awaitIndex(LocalExplorer explorer, LocalNode node) {
        long height = node.client().status().height();
        Patience.await()
                .alias("the index")
                .pollInterval(Duration.ofMillis(250))
                .until(() -> explorer.metric("rensa_explorer_index_height") >= height);
    }

    private void measure(String what, Runnable wait) {
        long start = System.nanoTime();
        wait.run();
        seconds.computeIfAbsent(what, _ -> new ArrayList<>()).add((System.nanoTime() - start) / 1e9);
    }

    private Map<String, String> walletSettings(PatroniCluster cluster, LocalNode node)
            throws IOException, SQLException {
        Map<String, String> settings = new HashMap<>(cluster.createDatabase("wallet"));
        Path secret =
                Files.writeString(Files.createTempFile(directory, "master", ".secret"), "0123456789abcdef".repeat(4));
        settings.put("rensa.wallet.master-secret-file", secret.toString());
        settings.put("rensa.wallet.own-nodes", node.url().toString());
        return settings;
    }

    /** Each replica holds half of the accounts at first. */
    private void startPayers(List<LocalWallet> replicas, LocalNode node) {
        for (int i = 0; i < PAYERS; i++) {
            RensaWallet wallet = replicas.getFirst().client().wallets().create(NewWallet.labelled("payer " + i));
            Address address = Address.parse(wallet.address(), genesis.addressPrefix());
            node.client()
                    .submit(List.of(
                            treasury.transfer(genesis.networkHash(), address.key(), Amount.ofCoins(1), Amount.ZERO)));
            Patience.until(
                    "the wallet has coins",
                    () -> node.client().account(wallet.address()).balance() > 0);
            payers.add(new SteadyPayer(i % 2 == 0 ? replicas : replicas.reversed(), wallet.id(), recipient));
        }
        awaitPayments();
    }
}
