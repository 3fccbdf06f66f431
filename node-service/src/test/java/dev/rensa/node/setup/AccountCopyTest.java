package dev.rensa.node.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.rensa.node.chain.CafeChain;
import dev.rensa.node.chain.storage.InMemoryStorage;
import dev.rensa.node.fuzz.JointSamples;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.state.ChangedPolicy;
import dev.rensa.protocol.state.KnownAccountKey;
import dev.rensa.protocol.state.PolicyKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.JointDraft;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.TransferBody;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldGiveNoAccountBackToItsFormerSigners(boolean hasAssets) throws IOException {
        CafeChain cafe = new CafeChain(new InMemoryStorage()).at(CafeChain.GENESIS.timestampMillis());
        (hasAssets ? cafe.story() : cafe).withHolds();
        BlockHash network = cafe.chain().networkHash();
        int id = Genesis.networkId(network);
        PublicKey issuer = CafeChain.ISSUER.publicKey();
        long nonce = cafe.chain().account(issuer).nextNonce();
        JointDraft change = JointDraft.ofChange(
                AssetBody.of(id, JointSamples.ACCOUNT, 0, List.of()), JointSamples.FIRST, JointSamples.SECOND.policy());
        cafe.add(TransferBody.of(id, issuer, nonce, JointSamples.ACCOUNT, Amount.ofCoins(1))
                        .sign(CafeChain.ISSUER, network, new byte[32]))
                .add(JointSamples.propose(change, network, 2, 3).toTransaction().orElseThrow());

        assertThat(copy(cafe, "same").assetEntries())
                .contains(new ChangedPolicy(new PolicyKey(JointSamples.ACCOUNT), JointSamples.SECOND));
        assertThat(run(cafe, "older", 1, "--rules", "4")).contains("has changed its signers");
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
