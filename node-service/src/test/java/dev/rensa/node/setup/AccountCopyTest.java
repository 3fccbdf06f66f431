package dev.rensa.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rensa.node.chain.CafeChain;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code genesis --accounts-of} makes of a network with holds and joint accounts. */
class AccountCopyTest {

    @TempDir
    private Path directory;

    @Test
    void shouldReturnHeldCoinsAndPointsToTheirPayers() throws IOException {
        CafeChain cafe = new CafeChain(new InMemoryStorage()).story().withHolds();
        Genesis before = copy(cafe, "before");

        Genesis after = copy(cafe.placeHolds(), "after");

        assertThat(after.allocations()).isEqualTo(before.allocations());
        assertThat(after.assetEntries())
                .filteredOn(entry -> !entry.stateKey().equals(new KnownAccountKey(CafeChain.SHOP)))
                .containsExactlyInAnyOrderElementsOf(before.assetEntries());
    }

    @Test
    void shouldCopyOnlyCoinsFromANetworkWithoutAssets() throws IOException {
        long nowMillis = CafeChain.GENESIS.timestampMillis();
        HoldTerms hold = new HoldTerms(
                CafeChain.ISSUER.publicKey(), CafeChain.SHOP, Leg.ofCoins(5), Leg.NONE, nowMillis + 60_000, 0, "");
        CafeChain cafe = new CafeChain(new InMemoryStorage())
                .at(nowMillis)
                .withHolds()
                .send(CafeChain.ISSUER, new HoldOperation.Place(hold));

        Genesis copied = copy(cafe, "coins");

        assertThat(copied.allocations()).isEqualTo(CafeChain.GENESIS.allocations());
        assertThat(copied.assetEntries()).isEmpty();
    }

    @Test
    void shouldRefuseRulesUnderWhichJointAccountsCouldNotSpend() throws IOException {
        CafeChain cafe =
                new CafeChain(new InMemoryStorage()).story().withHolds().placeHolds();

        assertThat(run(cafe, "older", 1, "--rules", "3")).contains("may have joint accounts");
        assertThat(directory.resolve("older/genesis.json")).doesNotExist();
    }

    private Genesis copy(CafeChain cafe, String name) throws IOException {
        run(cafe, name, 0);
        return GenesisDocument.parse(Files.readString(directory.resolve(name).resolve("genesis.json")));
    }

    /** Runs the command, checks its exit status and returns its output. */
    private String run(CafeChain cafe, String name, int status, String... options) throws IOException {
        HttpServer node = ServedChain.serve(cafe.chain());
        Path folder = directory.resolve(name);
        List<String> arguments = new ArrayList<>(List.of("genesis", "--name", name, "--directory", folder.toString()));
        arguments.addAll(
                List.of("--accounts-of", "http://127.0.0.1:" + node.getAddress().getPort()));
        arguments.addAll(List.of(options));
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        try {
            assertThat(SetupCommands.run(arguments, out, out))
                    .as(said.toString(StandardCharsets.UTF_8))
                    .isEqualTo(status);
        } finally {
            node.stop(0);
        }
        return said.toString(StandardCharsets.UTF_8);
    }
}
