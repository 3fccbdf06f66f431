package dev.rensa.network.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.rest.ExplorerClient;
import dev.rensa.cli.rest.NodeClient;
import dev.rensa.client.Rensa;
import dev.rensa.fixture.GitRepository;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import dev.rensa.network.document.Tutorial;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plain {@code rensa up} from the archive, its demo and the tutorial. The tests share one network, in any order. */
@Tag("long")
class QuorumDemoIT {
    private static final int PORT_OFFSET = LocalPorts.freeOffset();
    private static final URI NODE = URI.create("http://127.0.0.1:" + (8081 + PORT_OFFSET));
    private static final URI WALLET = URI.create("http://127.0.0.1:" + (8090 + PORT_OFFSET));
    private static final URI EXPLORER = URI.create("http://127.0.0.1:" + (8070 + PORT_OFFSET));
    private static final Pattern TRANSACTION = Pattern.compile("/transactions/([0-9a-f]{64})/receipt");

    @TempDir
    static Path home;

    @TempDir
    static Path download;

    @TempDir
    Path work;

    @TempDir
    static Path tutorial;

    private static RensaScript rensa;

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
                .run("up", "--no-build", "--port-offset", "" + PORT_OFFSET);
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
    static void stopWithAConsistentStore() {
        try {
            assertThat(rensa.run("down").exitCode()).isZero();
            assertThat(rensa.run("node", "verify", "node-1").output()).contains("The store is consistent");
        } finally {
            rensa.run("reset", "--yes");
        }
    }

    /** The wallet needs a key once the tutorial has created one. */
    private static Optional<String> apiKey() throws IOException {
        Path file = tutorial.resolve("owner.key");
        return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
    }

    private static RensaScript withKey(RensaScript program) throws IOException {
        return apiKey().map(key -> program.with("RENSA_API_KEY", key)).orElse(program.without("RENSA_API_KEY"));
    }

    @Test
    @Tag("smoke")
    void shouldProveAPaymentOfTheDemo() throws IOException {
        var demo = withKey(rensa).run("demo");
        System.out.println(demo.output());
        assertThat(demo.output())
                .contains(
                        "is final on node-1, node-2, node-3, node-4",
                        "signed that it is final",
                        "A got 100 DEMO1, and B got 0.1 coins",
                        "300 DEMO1 return with their expiry dates, and 15 DEMO1 are taken back",
                        "700 DEMO1 issued, 120 redeemed, 80 expired, 500 outstanding",
                        "This proposal has 1 of the 2 signatures that it needs",
                        "submit the same proposal, and nothing is paid again",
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

    /** The comparison moves the clock, so it comes after the tutorial. */
    @Test
    void shouldDoWhatTheTutorialSaysAndGiveEqualStatements() throws IOException {
        Tutorial.read("shop/tutorial.md")
                .sections("On this machine", "From Java")
                // ./rensa finds the wallet through its folder. The Java program needs to be told its port.
                .replacing("\"$JAVA_HOME/bin/java\"", "RENSA_WALLET_URL=" + WALLET + " \"$JAVA_HOME/bin/java\"")
                .play(tutorial, home, leaveTheEndOfAMonth());

        compareStatementsOfWalletAndExplorer();
        acceptThePointsAtAPartner();
    }

    /** It continues with the tutorial's café. One wallet service stands for those of both companies. */
    private static void acceptThePointsAtAPartner() throws IOException {
        Tutorial.read("shop/partners.md").play(tutorial, home, """
            export RENSA_API_KEY=$(cat owner.key)
            ISSUER=%s
            ADDRESS=$(./rensa wallet create florist | awk '$1 == "address" { print $2 }')
            CARD=$(./rensa card create hanako)
            ./rensa issue 300 POINT --to hanako""".formatted(WALLET));
    }

    /** The tutorial's statements expect all its payments in one month. */
    private static String leaveTheEndOfAMonth() {
        return LocalDate.now(ZoneOffset.UTC).plusDays(1).getDayOfMonth() == 1 ? "./rensa clock +1day" : "";
    }

    private static void compareStatementsOfWalletAndExplorer() throws IOException {
        TwoStatements statements = new TwoStatements(
                Rensa.builder(WALLET.toString()).apiKey(apiKey().orElseThrow()).build(),
                new ExplorerClient(EXPLORER),
                days -> assertThat(rensa.run("clock", "+" + days + "days").exitCode())
                        .isZero());

        assertThat(statements.playAndCompare())
                .containsExactlyInAnyOrder("payment", "fee", "issue", "transfer", "redeem", "reclaim", "expiry");
    }

    @Test
    @Tag("smoke")
    void shouldKeepItsValidators() {
        assertThat(rensa.run("up", "--quorum", "3", "--no-build").output()).contains("another number of validators");
    }

    @Test
    @Tag("smoke")
    void shouldLeaveOnlyItsSettingsToGit() throws IOException {
        assertThat(new GitRepository(home).committable()).containsOnly("network.properties");
    }

    /** Maven runs a copy, as for a user. */
    @Test
    void shouldPassTheRestAssuredExample() throws IOException {
        String lines = """
                cd "$2" && cp -R "$1/examples/rest-assured/pom.xml" "$1/examples/rest-assured/src" . && "$1/mvnw" -B test
                """;

        var outcome = withKey(RensaScript.at(Path.of("/bin/sh")))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1")
                .with("RENSA_WALLET_URL", WALLET)
                .with("RENSA_EXPLORER_URL", EXPLORER)
                .run("-c", lines, "sh", System.getProperty("rensa.root"), work.toString());

        assertThat(outcome.output()).contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }
}
