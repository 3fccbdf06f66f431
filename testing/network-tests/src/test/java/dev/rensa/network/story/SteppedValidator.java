package dev.rensa.network.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.training.TrainingGenesis;
import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.network.cluster.ValidatorKeys;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.genesis.Allocation;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.QuorumRules;
import dev.rensa.protocol.money.Amount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A network of one validator, which makes a block only when the story asks. Both runs therefore have the same heights. */
final class SteppedValidator implements AutoCloseable {

    private static final long SPACING_MILLIS = 400;
    private static final String TRUSTED_BLOCK = "rensa.trusted-block";

    private final StoryRun run;
    private final Genesis genesis;
    private final LocalNetwork network;
    private final LocalNode node;

    SteppedValidator(StoryRun run) {
        this.run = run;
        genesis = TrainingGenesis.of(
                "Story of a shop",
                run.today().atTime(11, 0).toInstant(run.zone()).toEpochMilli(),
                SPACING_MILLIS,
                1 << 20,
                List.of(new Allocation(new FundedAccount(0).publicKey(), Amount.ofCoins(10_000))),
                new QuorumRules(ValidatorKeys.first(1), Duration.ofDays(1).toMillis(), RulesVersion.REFUNDS));
        network = LocalNetwork.ofValidators(run.home(), 1, 1, genesis, Map.of("rensa.lab.enabled", "true"));
        node = network.nodes().getFirst();
    }

    LocalNetwork network() {
        return network;
    }

    Genesis genesis() {
        return genesis;
    }

    NodeProbe client() {
        return node.client();
    }

    void start() {
        network.start(1);
        behave("silent");
    }

    void awaitPending(int transactions) {
        new StoryHttp(node.url())
                .await(
                        "/mempool",
                        transactions + " transactions are pending",
                        pool -> pool.path("transactions").size() == transactions);
    }

    void makeBlock() {
        long height = client().status().height();
        behave("honest");
        Await.until(
                "the validator has made a block",
                Patience.BOUND,
                network::summary,
                () -> client().status().height() > height);
        behave("silent");
    }

    private void behave(String behaviour) {
        new StoryHttp(node.url()).succeed("PUT", "/lab/validator", "{'behaviour':'%s'}".formatted(behaviour));
    }

    void backUp() throws IOException {
        command("backup", backup(), "--from", node.url().toString());
    }

    /** Returns the trusted block, with which a service refuses the lost blocks. */
    String restore() throws IOException {
        node.stop();
        Path data = run.home().resolve(node.name());
        Files.move(data, run.home().resolve("lost"));
        ValidatorKeys.give(data, 0);
        String trusted =
                command("restore", backup()).split(TRUSTED_BLOCK + "=", -1)[1].strip();
        node.set(TRUSTED_BLOCK, trusted);
        start();
        return trusted;
    }

    private String backup() {
        return run.home().resolve("ledger-backup").toString();
    }

    private String command(String... arguments) throws IOException {
        Path log = run.home().resolve(arguments[0] + ".log");
        int status = node.command(log, arguments).awaitEnd(Patience.BOUND);
        assertThat(status).as(Files.readString(log)).isZero();
        return Files.readString(log);
    }

    @Override
    public void close() {
        network.close();
    }
}
