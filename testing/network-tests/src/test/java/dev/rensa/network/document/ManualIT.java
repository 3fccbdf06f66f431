package dev.rensa.network.document;

import dev.rensa.fixture.Patience;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the README and of the guides, with curl, jq, OpenSSL and Python. The tests share the
 * network that those commands start. Their order matters, because the guides create an API key, and the tour's last
 * sections delete the network. The README and the tour are pasted into zsh if that is installed.
 */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ManualIT {
    private static final int PORT_OFFSET = LocalPorts.freeOffset();
    private static final String MINERS = "\n## Three miners";
    private static final Pattern JAVA = Pattern.compile("(?s)```java\\n(.*?)```");
    private static final Pattern SERVICE_PORT = Pattern.compile("(?<=:)(8070|8081|8090|9001)\\b");
    private static final Duration TIME_FOR_THE_GUIDES = Duration.ofMinutes(10);

    /** Later pages use the wallets and variables of earlier ones. */
    private static final List<String> GUIDES = List.of(
            "start/first-payment.md",
            "build/cli.md",
            "build/payments.md",
            "build/events.md",
            "build/entries.md",
            "build/statements.md",
            "build/access.md",
            "build/assets.md",
            "build/holds.md",
            "build/client.md",
            "operate/local-network.md",
            "operate/alerts.md",
            "operate/node.md",
            "operate/wallet.md",
            "operate/explorer.md",
            "operate/monitoring.md",
            "operate/troubleshooting.md",
            "operate/upgrades.md",
            "operate/backup.md",
            "operate/quorum.md");

    /** Causes what the page on standstills shows. The status of such a network is a failure, which must not count. */
    private static final String STANDSTILL = """
        ```sh
        ./rensa kill node-3
        ./rensa kill node-4
        ./rensa pay 1 --from payer --to payee --no-wait
        trap - ERR
        SECONDS=0
        until ./rensa status | grep 'node-1, node-2:.*validators-missing' || [ $SECONDS -gt %d ]; do :; done
        ```
        """.formatted(Patience.BOUND.toSeconds());

    @TempDir
    static Path home;

    @TempDir
    Path work;

    @AfterAll
    static void leaveNothingBehind() {
        RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home)
                .run("reset", "--yes");
    }

    @Test
    @Order(1)
    void shouldPayOnTheReadmesValidatorsAndCrashOne() throws IOException {
        String readme = Tutorial.read("../README.md").text();
        String tour = Tutorial.read("start/tour.md").text();

        play(readme + tour.substring(0, tour.indexOf(MINERS)), Zsh.isInstalled());
    }

    @Test
    @Order(2)
    void shouldPrintWhatTheGuidesShow() throws IOException {
        StringBuilder pages = new StringBuilder();
        for (String page : GUIDES) {
            pages.append(Tutorial.read(page).text());
        }
        pages.append(STANDSTILL).append(Tutorial.read("operate/standstills.md").text());
        String library = Tutorial.read("build/client.md").text();
        Files.writeString(
                work.resolve("Pay.java"),
                JAVA.matcher(library).results().findFirst().orElseThrow().group(1));
        leaveTheEndOfADay();

        play(pages.toString(), false);
    }

    @Test
    @Order(3)
    @Tag("long")
    void shouldStartTheToursOtherNetworks() throws IOException {
        String tour = Tutorial.read("start/tour.md").text();

        play(tour.substring(tour.indexOf(MINERS)), Zsh.isInstalled());
    }

    /** The guides' statements expect all payments on one day. */
    private static void leaveTheEndOfADay() {
        LocalTime latestStart = LocalTime.MIDNIGHT.minus(TIME_FOR_THE_GUIDES);
        Patience.await()
                .atMost(TIME_FOR_THE_GUIDES.plus(Patience.BOUND))
                .until(() -> LocalTime.now(ZoneOffset.UTC).isBefore(latestStart));
    }

    /** Standard error is not compared, because progress and retries depend on the speed of the machine. */
    private void play(String text, boolean inZsh) throws IOException {
        Path errors = Files.createFile(work.resolve("errors.log"));
        String onFreePorts = SERVICE_PORT
                .matcher(text)
                .replaceAll(port -> String.valueOf(Integer.parseInt(port.group()) + PORT_OFFSET))
                .replace("~/", "./")
                .replace("PORT=8099", "PORT=" + LocalPorts.free(1).getFirst())
                .replace("./rensa up", "./rensa up --no-build --port-offset " + PORT_OFFSET);
        try {
            new Tutorial(onFreePorts).play(work, home, """
                exec 2>errors.log
                export RENSA_WALLET_WEBHOOKS_ALLOWED_HOSTS=127.0.0.1""", inZsh);
        } finally {
            System.out.println(Files.readString(errors));
        }
    }
}
