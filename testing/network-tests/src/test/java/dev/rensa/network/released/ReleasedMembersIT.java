package dev.rensa.network.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.local.ValidatorSecrets;
import dev.rensa.network.cluster.Await;
import dev.rensa.network.cluster.FundedAccount;
import dev.rensa.network.cluster.LocalNetwork;
import dev.rensa.network.cluster.LocalNode;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PrivateKey;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.mnemonic.AccountPath;
import dev.rensa.protocol.mnemonic.Mnemonic;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.transaction.TransferBody;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two founders wrote their keys, genesis and list of members with a release, and start with this version. */
@Tag("long")
class ReleasedMembersIT {

    private static final List<String> FOUNDERS = List.of("bank", "cafe");
    private static final Duration BOUND = Duration.ofMinutes(2);

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource({
        "0.5, 8f6a2bf560a1278a6f51db0d4774063565003afb16c36086692f70e40e1497ca",
        "0.6, c5df81a540e7f778875a92e55582d2f360e96780890846a05a4ce835b931cd21",
        "0.7, 60f4d426d31926ff1a5d3929e5252c9cd5eaa31eb49221919d8b9c50a48ebaee",
        "0.8, 8e988698ec180bcad7ee3387bb81943f1b96fcc34f7e9a0cbbfc63916ad0f15a"
    })
    void shouldReadTheFoundersFilesAndAgreeOnABlock(ReleasedData released, String networkHash) throws IOException {
        released.extract("members.tar.xz", home);
        Genesis genesis = GenesisDocument.parse(Files.readString(file("network/genesis.json")));
        try (LocalNetwork network = new LocalNetwork(home.resolve("nodes"), FOUNDERS.size(), genesis, Map.of())) {
            List<LocalNode> nodes = network.nodes();
            for (int i = 0; i < nodes.size(); i++) {
                prepare(nodes.get(i), FOUNDERS.get(i));
            }
            assertTermsAreShownTo("bank", networkHash);

            network.start(nodes.size());
            Transaction payment = paymentOfTheOwner(genesis);
            nodes.getFirst().client().submit(List.of(payment));

            Await.until(
                    "both founders have the payment in a block",
                    BOUND,
                    network::summary,
                    () -> nodes.stream().allMatch(node -> hasInABlock(node, payment)));
            network.awaitAgreement();
            assertThat(nodes).map(node -> node.client().status().networkHash()).containsOnly(networkHash);
            assertThat(nodes).map(node -> node.client().status().name()).isEqualTo(FOUNDERS);
        }
    }

    /** The node finds the other founder only through the list. Its released port may be taken, so it is replaced. */
    private void prepare(LocalNode node, String founder) throws IOException {
        Path own = file(founder + "/member.txt");
        Path list = file("network/members.txt");
        String released = Files.readString(own).strip();
        String moved = released.replaceFirst("[0-9]+$", Integer.toString(node.peerPort()));
        Files.writeString(own, moved + "\n");
        Files.writeString(list, Files.readString(list).replace(released, moved));
        Path key = Files.writeString(
                home.resolve(founder + ".key"), ValidatorSecrets.beside(own).getFirst());

        // Its founders would not begin so old a genesis by themselves.
        Files.createFile(Files.createDirectories(home.resolve("nodes").resolve(node.name()))
                .resolve("first-start"));
        node.set("rensa.key-file", key.toString());
        node.set("rensa.members-file", list.toString());
        node.set("rensa.discovery.static", "");
    }

    /** The command reads all files before it asks for the founder's consent. Nobody answers, so it starts nothing. */
    private void assertTermsAreShownTo(String founder, String networkHash) throws IOException {
        RensaScript.Outcome outcome = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home.resolve(founder))
                .run(
                        "up",
                        "--no-build",
                        "--port-offset=" + LocalPorts.freeOffset(),
                        "--genesis=" + file("network/genesis.json"),
                        "--validator=" + file(founder));

        String line = Files.readString(file(founder + "/member.txt")).strip();
        assertThat(outcome.output()).contains(networkHash, line + " (you)", "Nothing was started");
    }

    private Transaction paymentOfTheOwner(Genesis genesis) throws IOException {
        Mnemonic words = Mnemonic.parse(Files.readString(file("network/owner-words.txt")));
        BlockHash network = genesis.networkHash();
        try (PrivateKey owner = AccountPath.derive(words.toSeed(""), 0)) {
            PublicKey recipient = new FundedAccount(0).publicKey();
            return TransferBody.of(Genesis.networkId(network), owner.publicKey(), 0, recipient, Amount.ofMon(1))
                    .sign(owner, network, new byte[32]);
        }
    }

    private static boolean hasInABlock(LocalNode node, Transaction payment) {
        return node.client()
                .transaction(payment.id().toHex())
                .filter(view -> view.block() != null)
                .isPresent();
    }

    private Path file(String name) {
        return home.resolve("members").resolve(name);
    }
}
