package dev.rensa.network.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.local.RensaScript;
import dev.rensa.cli.rest.ExplorerClient;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.client.Rensa;
import dev.rensa.network.document.Tutorial;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** {@code rensa up --quorum 4} from the archive, its demo and the tutorial. They share one network. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class QuorumDemoIT {
    private static final String PORT_OFFSET = "23000";
    private static final URI NODE = URI.create("http://127.0.0.1:31081");
    private static final URI WALLET = URI.create("http://127.0.0.1:31090");
    private static final URI EXPLORER = URI.create("http://127.0.0.1:31070");
    private static final Pattern TRANSACTION = Pattern.compile("/transactions/([0-9a-f]{64})/receipt");

    @TempDir
    static Path home;

    @TempDir
    static Path download;

    @TempDir
    Path work;

    private static RensaScript rensa;

    /** It needs a key after the tutorial. */
    private static Rensa.Builder wallet = Rensa.builder(WALLET.toString());

    @BeforeAll
    static void startTheNetwork() throws IOException {
        // The archive has no native programs.
        boolean isNative = "native".equals(System.getenv("RENSA_PACKAGING"));
        Path root = isNative ? Path.of(System.getProperty("rensa.root")) : unpackTheArchive();
        rensa = RensaScript.at(root.resolve("rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home);
        // These processes end before the optimising compiler pays off.
        var up = rensa.with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                .run("up", "--quorum", "4", "--no-build", "--port-offset", PORT_OFFSET);
        System.out.println(up.output());
        assertThat(up.exitCode()).isZero();
    }

    private static Path unpackTheArchive() throws IOException {
        Path folder = Files.createDirectory(download.resolve("with spaces"));
        String lines = """
                "$1/rensa" archive --no-build "$2" && tar -xzf "$2"/rensa-*.tar.gz -C "$2" --strip-components 1
                """;
        var unpacked = RensaScript.at(Path.of("/bin/sh"))
                .with("RENSA_HOME", home)
                .run("-c", lines, "sh", System.getProperty("rensa.root"), folder.toString());
        assertThat(unpacked.succeeded()).as(unpacked.output()).isTrue();
        return folder;
    }

    @AfterAll
    static void leaveNothingBehind() {
        rensa.run("reset", "--yes");
    }

    @Test
    @Order(1)
    @Tag("smoke")
    void shouldProveAPaymentOfTheDemo() throws IOException {
        var demo = rensa.run("demo");
        System.out.println(demo.output());
        assertThat(demo.output())
                .contains(
                        "is final on node-1, node-2, node-3, node-4",
                        "signed that it is final",
                        "300 DEMO1 return with their last days, and 15 DEMO1 are taken back",
                        "700 DEMO1 issued, 120 redeemed, 80 expired, 500 outstanding",
                        "Every step held");
        assertThat(demo.exitCode()).isZero();

        Matcher transaction = TRANSACTION.matcher(demo.output());
        assertThat(transaction.find()).isTrue();
        String receipt =
                new String(new NodeClient("node-1", NODE).receipt(transaction.group(1)), StandardCharsets.UTF_8);
        Path genesis = home.resolve("network/genesis.json");
        Path file = Files.writeString(work.resolve("mine.json"), receipt);
        var valid = rensa.run("verify", file.toString());
        assertThat(valid.output()).contains("The receipt is valid", "amount       1 RNS");
        assertThat(valid.exitCode()).isZero();

        Files.writeString(file, receipt.replace("\"receipt\":1", "\"receipt\":2"));
        var changed = rensa.run("verify", file.toString(), "--genesis", genesis.toString());
        assertThat(changed.output()).contains("The receipt is invalid");
        assertThat(changed.exitCode()).isEqualTo(1);
    }

    @Test
    @Order(2)
    void shouldDoWhatTheTutorialSays() throws IOException {
        Tutorial.read("tutorial.md")
                .sections("On this machine", "From Java")
                // ./rensa finds the wallet through its folder. The Java program needs to be told its port.
                .replacing("\"$JAVA_HOME/bin/java\"", "RENSA_WALLET_URL=" + WALLET + " \"$JAVA_HOME/bin/java\"")
                .play(work, home, leaveTheEndOfAMonth());
        wallet = wallet.apiKey(Files.readString(work.resolve("owner.key")));
    }

    /** The tutorial's statements expect all its payments in one month. */
    private static String leaveTheEndOfAMonth() {
        return LocalDate.now(ZoneOffset.UTC).plusDays(1).getDayOfMonth() == 1 ? "./rensa clock +1day" : "";
    }

    @Test
    @Order(3)
    void shouldGiveTheSameStatementsInWalletAndExplorer() {
        TwoStatements statements = new TwoStatements(
                wallet.build(),
                new ExplorerClient(EXPLORER),
                days -> assertThat(rensa.run("clock", "+" + days + "days").exitCode())
                        .isZero());

        assertThat(statements.playAndCompare())
                .containsExactlyInAnyOrder("payment", "fee", "issue", "transfer", "redeem", "reclaim", "expiry");
    }

    @Test
    @Order(4)
    @Tag("smoke")
    void shouldKeepItsValidatorsAndAConsistentStore() {
        assertThat(rensa.run("up", "--quorum", "3", "--no-build").output()).contains("another number of validators");

        assertThat(rensa.run("down").exitCode()).isZero();
        assertThat(rensa.run("node", "verify", "node-1").output()).contains("The store is consistent");
    }
}
