package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.client.RensaWallet;
import dev.rensa.client.amount.Coins;
import dev.rensa.client.request.NewHold;
import dev.rensa.client.request.NewWallet;
import dev.rensa.client.request.Where;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalWallet;
import dev.rensa.network.cluster.NodeProbe;
import dev.rensa.network.cluster.RensaScript;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program keeps the Java library of the last release, while its wallet moves to this version. */
@Tag("long")
class ReleasedLibraryIT {

    private static final ReleasedData RELEASED = ReleasedData.LAST;
    private static final Path ROOT = Path.of(System.getProperty("rensa.root"));
    private static final Duration BOUND = ReleasedShop.BOUND;

    @TempDir
    Path home;

    @Test
    void shouldServeTheReleasedLibraryAlsoBesideJointPaymentsAndHolds() throws IOException {
        try (LocalNetwork network = RELEASED.validators(home, ReleasedShop.NODE);
                LocalWallet wallet = new LocalWallet(network, "wallet", Map.of());
                ReleasedShop shop = new ReleasedShop(RELEASED, wallet)) {
            network.start(network.nodes().size());
            wallet.start();
            wallet.awaitReady();

            assertThat(outputOfTheProgram(wallet))
                    .containsExactly(
                            "received.final", "proven 200000000", "sent 3", "received 3", "undone true", "points 50");

            RensaWallet cafe = shop.admin().wallets().get(shop.walletId("cafe"));
            RensaWallet hotel = shop.admin().wallets().create(NewWallet.labelled("hotel"));
            payFromAJointAccount(network, cafe, hotel);
            NewHold deposit = NewHold.of(Coins.of(3), hotel.address()).lasting(Duration.ofDays(1));
            String hold = cafe.holds()
                    .place(deposit)
                    .sendAndWait(BOUND)
                    .hold()
                    .orElseThrow()
                    .id();
            hotel.holds().take(hold, Coins.of(2)).sendAndWait(BOUND);

            assertThat(outputOfTheProgram(wallet, hotel.id()))
                    .containsExactly(
                            "received 200000000 []",
                            "received 0 [hold]",
                            "received 100000000 []",
                            "sent 0 [take]",
                            "received.final",
                            "asset-received.final",
                            "payment 1",
                            "take 2",
                            "coins 300000000");
        }
    }

    private static void payFromAJointAccount(LocalNetwork network, RensaWallet sponsor, RensaWallet payee) {
        NodeProbe node = network.nodes().getFirst().client();
        StatusView status = node.status();
        FundedAccount treasury = FundedAccount.joint(0, 2, 3);
        sponsor.pay(Coins.of(1), new Address(status.addressPrefix(), treasury.publicKey()).toString())
                .sendAndWait(BOUND);
        Transaction payment = treasury.transfer(
                BlockHash.fromHex(status.networkHash()),
                Address.parse(payee.address(), status.addressPrefix()).key(),
                Amount.ofCoins(1),
                Amount.ZERO);

        assertThat(node.submit(List.of(payment)).rejections()).isEmpty();
        Await.until(
                "the joint payment has arrived",
                BOUND,
                network::summary,
                () -> !payee.received(Where.coins()).items().isEmpty());
    }

    private List<String> outputOfTheProgram(LocalWallet wallet, String... more) throws IOException {
        Path library = Files.write(home.resolve("rensa-client.jar"), RELEASED.bytes("rensa-client.jar"));
        JsonNode shop = RELEASED.expected();
        Stream<String> arguments = Stream.of(
                "-cp",
                library + File.pathSeparator + ROOT.resolve("cli/target/rensa-cli/lib/jackson-core.jar"),
                ROOT.resolve("testing/network-tests/src/test/clients/ReleasedProgram.java")
                        .toString(),
                wallet.url().toString(),
                shop.path("adminKey").asText(),
                shop.path("tillKey").asText(),
                shop.at("/wallets/cafe").asText());
        return RensaScript.at(Path.of(System.getProperty("java.home"), "bin/java"))
                .without("JAVA_TOOL_OPTIONS")
                .run(Stream.concat(arguments, Stream.of(more)).toArray(String[]::new))
                .output()
                .lines()
                .toList();
    }
}
