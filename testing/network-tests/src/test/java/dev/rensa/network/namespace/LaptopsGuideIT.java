package dev.rensa.network.namespace;

import static dev.rensa.network.namespace.Computer.EXPLORER;
import static dev.rensa.network.namespace.Computer.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.network.cluster.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three computers follow docs/start/laptops.md. */
@Tag("long")
class LaptopsGuideIT {

    private static final String MINING = " --mine";
    private static final String FIRST_START = "--listen 192.0.2.10";

    @TempDir
    Path work;

    @Test
    void shouldMineTogetherAndSurviveTheFirstLaptop() throws IOException {
        try (Office office = new Office(work, "A", "B", "C")) {
            Guide guide = new Guide(Guide.page("start/laptops.md"), office);
            String addressOfC = joinAndPay(guide, office);

            guide.follow("down");
            guide.follow("pay 1");
            office.computer("C").awaitCoins(addressOfC, 1);
            assertThat(guide.follow("balance").get("C")).containsPattern("\\b1 +RNS");

            guide.follow("up");
            office.computer("A").awaitCoins(addressOfC, 1);
            guide.requireEnd();
        }
    }

    @Test
    void shouldFollowValidatorsAndComeBackAtAnotherAddress() throws IOException {
        try (Office office = new Office(work, "A", "B", "C")) {
            Guide guide = new Guide(Guide.page("start/laptops.md").replace(MINING, ""), office);
            String addressOfC = joinAndPay(guide, office);

            office.computer("C").sleep();
            office.computer("B").run("./rensa pay 1 --from mine --to " + addressOfC);
            office.computer("C").wakeAt("192.0.2.112");
            office.computer("C").awaitCoins(addressOfC, 1);

            Await.until(
                    "A has saved the address of B",
                    Duration.ofMinutes(2),
                    Duration.ofSeconds(1),
                    () -> "not yet",
                    () -> office.computer("A")
                            .attempt("grep -F 192.0.2.11: .rensa/node-1/peers")
                            .succeeded());
            office.computer("A").sleep();
            office.computer("A").wakeAt("192.0.2.110");
            office.computer("B").run("./rensa pay 1 --from mine --to " + addressOfC);
            office.computer("C").awaitCoins(addressOfC, 2);
        }
    }

    /** Returns the address of C's wallet. */
    private static String joinAndPay(Guide guide, Office office) {
        Computer second = office.computer("B");
        Computer third = office.computer("C");
        String text = guide.copyJoinText(guide.follow(FIRST_START).get("A"));

        third.run("ip link set eth0 down");
        var cutOff = third.attempt("./rensa up --json --join " + text);
        assertThat(cutOff.exitCode()).isOne();
        assertThat(cutOff.output()).contains("peer-unreachable");
        third.run("test ! -e .rensa/network.properties; ip link set eth0 up");

        assertThat(guide.follow("--join TEXT --listen").get("B")).contains("./rensa up --join ");
        guide.follow("--join TEXT");
        assertThat(office.computer("A").openPorts()).containsExactly(7401);
        assertThat(second.openPorts()).containsExactly(7401);
        assertThat(third.openPorts()).isEmpty();
        String colleague = second.curl(NODE + "/status").required("nodeKey").asText();
        third.await(
                "the explorer shows B",
                EXPLORER + "/api/peers",
                peers -> peers.toString().contains(colleague));

        Map<String, String> wallets = guide.follow("wallet address");
        String addressOfB = guide.copyAddress("B_ADDRESS", wallets.get("B"));
        guide.follow("pay 3");
        second.awaitCoins(addressOfB, 3);
        return guide.copyAddress("C_ADDRESS", wallets.get("C"));
    }
}
