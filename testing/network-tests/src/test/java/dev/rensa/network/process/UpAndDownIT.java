package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.cli.rest.JsonClient;
import dev.rensa.network.cluster.LocalPorts;
import dev.rensa.network.cluster.RensaScript;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Process control with the packaged services, on ports of its own so that a network may run beside it. */
@Tag("long")
class UpAndDownIT {
    private static final int PORT_OFFSET = LocalPorts.freeOffset();
    private static final int WALLET_PORT = 8090 + PORT_OFFSET;
    private static final String[] UP = {"up", "--mine", "--no-build", "--nodes", "1", "--port-offset", "" + PORT_OFFSET
    };

    @TempDir
    Path home;

    private RensaScript rensa;

    @BeforeEach
    void withADataFolderOfItsOwn() {
        rensa = RensaScript.at(Path.of(System.getProperty("rensa.root"), "rensa"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .with("RENSA_HOME", home);
    }

    @AfterEach
    void leaveNothingBehind() {
        rensa.run("reset", "--yes");
    }

    @Test
    void shouldStartWithoutErrorsAndStopInARenamedFolder() throws IOException {
        var up = rensa.run(UP);
        assertThat(up.output()).contains("node-1     is healthy after", "http://127.0.0.1:" + WALLET_PORT);
        assertThat(up.exitCode()).isZero();

        for (String name : new String[] {"node-1", "wallet", "explorer"}) {
            List<String> log = log(name);
            assertThat(log.getFirst())
                    .matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}(Z|[+-]\\d\\d:\\d\\d) .*");
            assertThat(log)
                    .as("a start is no error, however busy the machine is")
                    .noneMatch(line -> line.startsWith("\tat "));
        }

        requireLocksToShowTheServices();

        Path renamed = home.resolveSibling(home.getFileName() + "-renamed");
        Files.move(home, renamed);
        try {
            RensaScript there = rensa.with("RENSA_HOME", renamed);
            assertThat(there.run(UP).output()).contains("was moved while its network ran");
            assertThat(there.run("down").output()).contains("node-1 is down", "wallet is down", "explorer is down");
        } finally {
            Files.move(renamed, home);
        }
    }

    /** The locale is that of cron, systemd and bare containers. */
    @Test
    void shouldDoInAFolderOfAnyNameAndInAnyLocale() throws IOException {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "this JVM itself must know such names");
        Path folder = Files.createDirectory(home.resolve("Büro 連鎖"));
        rensa = rensa.with("RENSA_HOME", folder).with("LC_ALL", "C");

        var up = rensa.run(UP);
        assertThat(up.exitCode()).as(up.output()).isZero();
        assertThat(rensa.run("down").output()).contains("node-1 is down", "The data is kept in " + folder);

        Path chain = folder.resolve("Kette für später.bin");
        assertThat(rensa.run("node", "export", "node-1", chain.toString()).succeeded())
                .isTrue();
        assertThat(chain).isNotEmptyFile();
        assertThat(rensa.run("node", "verify", "node-1").succeeded()).isTrue();
    }

    @Test
    void shouldGiveTheUsersJvmOptionsToTheServicesAndStartWithThemItself() {
        RensaScript withG1 = rensa.with("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC -Xlog:gc");

        var up = withG1.run(UP);

        assertThat(up.output()).contains("wallet     is healthy").doesNotContain("JAVA_TOOL_OPTIONS");
        assertThat(home.resolve("log/wallet.log")).content().contains("Using G1");
        assertThat(withG1.run("status").succeeded()).isTrue();
    }

    @Test
    void shouldNotCallAWalletWithALockedVaultHealthy() {
        assertThat(rensa.run(UP).succeeded()).isTrue();
        var _ = new JsonClient(URI.create("http://127.0.0.1:" + WALLET_PORT))
                .call("POST", "/vault/lock", JsonNode.class);

        var status = rensa.run("status");

        assertThat(status.output()).containsPattern("wallet .* cannot pay").contains("The vault is locked");
        assertThat(status.exitCode()).isEqualTo(3);
        assertThat(rensa.run(UP).output()).containsPattern("wallet +runs, but cannot pay");
    }

    @Test
    void shouldFailTheStatusOnlyWhileTheWalletCannotPay() {
        assertThat(rensa.run(UP).succeeded()).isTrue();
        assertThat(rensa.run("kill", "explorer").succeeded()).isTrue();

        var withoutExplorer = rensa.run("status");

        assertThat(withoutExplorer.output()).containsPattern("explorer .* is down");
        assertThat(withoutExplorer.exitCode()).isZero();
        assertThat(rensa.run("down").succeeded()).isTrue();
        assertThat(rensa.run("status").exitCode()).isEqualTo(3);
    }

    private void requireLocksToShowTheServices() throws IOException {
        Path hidden = Files.move(home.resolve("run"), home.resolve("hidden"));
        try {
            assertThat(rensa.run("status").output().lines())
                    .filteredOn(line -> line.contains("runs elsewhere"))
                    .hasSize(3);
        } finally {
            Files.move(hidden, home.resolve("run"));
        }
    }

    private List<String> log(String name) throws IOException {
        return Files.readAllLines(home.resolve("log").resolve(name + ".log"));
    }

    @Test
    void shouldNameAPortThatIsTaken() throws Exception {
        try (var _ = new ServerSocket(WALLET_PORT, 1, InetAddress.getLoopbackAddress())) {
            var up = rensa.run(UP);

            assertThat(up.output())
                    .contains("Port %d, which wallet needs, is taken".formatted(WALLET_PORT), "--port-offset");
            assertThat(up.exitCode()).isEqualTo(1);
            assertThat(rensa.run("down").output()).isEqualTo("Nothing is running.\n");
        }
    }
}
