package dev.rensa.network.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.rest.RefusedException;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalExplorer;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.TestGenesis;
import dev.rensa.network.cluster.ValidatorKeys;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The procedure of docs/operate/restore.md on real processes. Four validators lose their volumes, and a follower
 * survives.
 */
@Tag("long")
class RestoreIT {

    private static final int VALIDATORS = 4;
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final List<String> BACK_SOON = List.of("-XX:TieredStopAtLevel=1");
    private static final String SETTING = "rensa.trusted-block";

    @TempDir
    Path directory;

    private final List<FundedAccount> accounts =
            IntStream.range(0, 10).mapToObj(FundedAccount::new).toList();
    private final Genesis genesis =
            TestGenesis.ofValidators("restore", VALIDATORS, 200, Block.MAX_TRANSACTION_BYTES / 8, accounts);
    private LocalNetwork network;

    @Test
    void shouldRestoreALostLedgerAndStopTheSurvivor() throws IOException {
        try (LocalNetwork nodes = LocalNetwork.ofValidators(
                        directory, VALIDATORS, VALIDATORS + 1, genesis, Map.of("rensa.discovery.interval", "1s"));
                LocalExplorer explorer = new LocalExplorer(nodes, "explorer", Map.of())) {
            network = nodes;
            LocalNode first = network.nodes().getFirst();
            LocalNode survivor = network.nodes().getLast();
            List<LocalNode> validators = network.nodes().subList(0, VALIDATORS);
            start(network.nodes());
            explorer.start();
            explorer.awaitReady();
            backUpUnderLoad(first, survivor);
            Transaction lost = pay(survivor, accounts.get(8));
            await("the explorer has the payment", () -> isConfirmed(explorer, lost));
            network.running().forEach(LocalNode::kill);
            for (int i = 0; i < VALIDATORS; i++) {
                loseVolume(validators.get(i), i);
            }

            String setting =
                    run(first, "restore", backup()).split(SETTING + "=", -1)[1].strip();
            validators.forEach(node -> node.set(SETTING, setting));
            start(validators);
            Transaction next = pay(first, accounts.get(9));

            assertThat(first.client().transaction(lost.id().toHex())).isEmpty();
            await("the explorer shows the new history", () -> isConfirmed(explorer, next));
            await("the explorer's index drops the lost payment", () -> !isConfirmed(explorer, lost));
            assertThat(run(first, "backup", backup(), "--from", first.url().toString()))
                    .doesNotContain("Added 0 ");
            stopAndHeal(survivor, setting);
            assertThat(run(first, "verify", backup())).contains("The backup is valid");
            assertThat(network.running())
                    .allSatisfy(node ->
                            assertThat(node.client().validators().evidence()).isEmpty());
        }
    }

    private void backUpUnderLoad(LocalNode validator, LocalNode follower) throws IOException {
        try (TransferLoad load = new TransferLoad(network, genesis, accounts.subList(0, 8))) {
            load.start();
            for (LocalNode source : List.of(validator, follower)) {
                long height = validator.client().status().height();
                await("blocks become final", () -> source.client().status().height() > height + 2);
                assertThat(run(source, "backup", backup(), "--from", source.url() + "/"))
                        .doesNotContain("Added 0 ");
            }
            load.stop();
            load.assertAllMined(validator);
        }
    }

    private void stopAndHeal(LocalNode survivor, String setting) throws IOException {
        survivor.start(BACK_SOON);
        survivor.awaitLive();
        await("the survivor notices", () -> survivor.client().validators().problem() != null);
        assertThat(survivor.client().validators().problem()).contains("restored from a backup");
        assertThat(survivor.client().status().ready()).isFalse();
        survivor.kill();

        survivor.set(SETTING, setting);
        survivor.start(BACK_SOON);
        assertThat(survivor.awaitEnd(BOUND)).isEqualTo(1);
        assertThat(survivor.log()).content().contains("final blocks from before that restore");
        assertThat(run(survivor, "backup", directory.resolve("saved").toString()))
                .contains("The backup ends with block");

        Files.move(directory.resolve(survivor.name()).resolve("chain"), directory.resolve("given-up"));
        start(List.of(survivor));
        network.awaitAgreement();
        network.awaitAllWorkDone();
    }

    private void loseVolume(LocalNode node, int number) throws IOException {
        Files.move(directory.resolve(node.name()), directory.resolve(node.name() + ".lost"));
        ValidatorKeys.give(directory.resolve(node.name()), number);
    }

    private Transaction pay(LocalNode node, FundedAccount payer) {
        Transaction payment =
                payer.transfer(genesis.networkHash(), accounts.getFirst().publicKey(), Amount.ofMon(1), Amount.ZERO);
        node.client().submit(List.of(payment));
        await(
                "the payment is final",
                () -> node.client()
                        .transaction(payment.id().toHex())
                        .filter(view -> view.block() != null)
                        .isPresent());
        return payment;
    }

    private static boolean isConfirmed(LocalExplorer explorer, Transaction payment) {
        try {
            return explorer.client()
                    .get("/api/tx/" + payment.id().toHex() + "/status")
                    .path("confirmed")
                    .asBoolean();
        } catch (RefusedException e) {
            return false;
        }
    }

    private String run(LocalNode node, String... arguments) throws IOException {
        Path output = Files.createTempFile(directory, arguments[0], ".log");
        int ended = node.command(output, arguments).awaitEnd(BOUND);
        String text = Files.readString(output);
        assertThat(ended).as(text).isZero();
        return text;
    }

    private static void start(List<LocalNode> nodes) {
        for (LocalNode node : nodes) {
            node.start(BACK_SOON);
            node.awaitLive();
        }
        nodes.forEach(LocalNode::awaitReady);
    }

    private void await(String what, BooleanSupplier condition) {
        Await.until(what, BOUND, network::summary, condition);
    }

    private String backup() {
        return directory.resolve("backup").toString();
    }
}
