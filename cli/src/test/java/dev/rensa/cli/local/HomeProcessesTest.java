package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts, recognises and stops services. */
@Timeout(120)
class HomeProcessesTest {

    private static final ProcessName NODE = ProcessName.node(1);
    private static final String RUNS = "touch ../healthy; while :; do sleep 0.1; done";

    @TempDir
    Path temp;

    private TestHome test;
    private HttpServer health;
    private URI probe;

    /** The probe passes while the network's folder has the file {@code healthy}. */
    @BeforeEach
    void serveAProbe() throws IOException {
        test = new TestHome(temp.resolve("home"), "RENSA_API_KEY=secret", "RENSA_SERVICE_JAVA_TOOL_OPTIONS=-ea");
        health = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        health.createContext("/", exchange -> {
            try (exchange) {
                boolean isHealthy = Files.exists(temp.resolve("home/healthy"))
                        || test.output().contains("37 %");
                exchange.sendResponseHeaders(isHealthy ? 200 : 503, -1);
            }
        });
        health.start();
        probe = URI.create("http://127.0.0.1:" + health.getAddress().getPort());
    }

    @AfterEach
    void leaveNothingBehind() {
        health.stop(0);
        ProcessHandle.current()
                .children()
                .filter(child -> SystemProcesses.commandLine(child).contains(temp.toString()))
                .forEach(SystemProcesses::kill);
    }

    @Test
    void shouldWaitAsLongAsTheProcessLivesAndSayForWhat() throws IOException {
        AtomicLong hours = new AtomicLong();
        InstantSource clock = () -> Instant.EPOCH.plus(Duration.ofHours(hours.incrementAndGet()));

        test.launch(NODE, "echo Building the index, 37 %; while :; do sleep 0.1; done", clock)
                .await(NODE, probe);

        assertThat(test.output()).contains("node-1 is still starting after", "its log: Building the index, 37 %");
    }

    @Test
    void shouldFailWithTheReasonWhenAnotherServiceHasEnded() throws IOException {
        String lines = "echo 10:00 INFO begins; echo 10:01 ERROR The disk is full.; seq 45; exit 3";
        HealthWait wait = test.launch(ProcessName.WALLET, lines, InstantSource.system());

        assertThatThrownBy(() -> wait.await(NODE, probe)).hasMessageStartingWith("wallet has ended with status 3");
        assertThat(test.output()).startsWith("10:01 ERROR The disk is full.\n").hasLineCount(20);

        int port = health.getAddress().getPort();
        new NetworkSettings(1, false, port, port, port, port, port).write(test.home.settingsFile());
        ProcessTable.print(test.home, test.terminal, false);
        assertThat(test.output())
                .contains("wallet has ended. Its last error: 10:01 ERROR The disk", "./rensa start wallet");
    }

    @Test
    void shouldSayHowAProcessEndedThatLoggedNothing() {
        assertThatThrownBy(() -> start("kill -KILL $$")).hasMessageContaining("perhaps because the memory ran out");
    }

    @Test
    void shouldOutliveTheTerminalAndGetOnlyTheVariablesOfAService() throws IOException {
        start("kill -INT $$; kill -HUP $$; env; " + RUNS);

        assertThat(test.home.log(NODE))
                .content()
                .contains("JAVA_TOOL_OPTIONS=-ea")
                .doesNotContain("RENSA_");
    }

    @Test
    void shouldGiveAServiceAProcessGroupOfItsOwn() throws IOException {
        start("bash -c \"kill -0 -- -$$\" && echo leads a group; " + RUNS);

        assertThat(test.home.log(NODE)).content().contains("leads a group");
    }

    @Test
    void shouldEndAServiceWhoseHeapIsFullAndFindTheReason() throws Exception {
        Path program =
                test.write("Hungry.java", "void main() { try { IO.println(new long[1 << 28]); } catch (Error e) {} }");
        List<String> command =
                new ServiceCommand(ServiceKind.WALLET, Map.of(), Map.of()).ofJava(List.of(program.toString()));
        Path log = test.home.log(ProcessName.WALLET);

        assertThat(ServiceCommand.logging(command, log).start().waitFor()).isEqualTo(3);

        assertThat(LogTail.of(log).lastError().orElseThrow()).contains("OutOfMemoryError");
    }

    @Test
    void shouldLeaveNoTemporaryFilesOfAKilledNode() throws IOException {
        start("touch ../run/node-1.tmp/library.so && " + RUNS);

        test.processes().kill(List.of(NODE));

        assertThat(test.home.run()).isEmptyDirectory();
    }

    @Test
    void shouldKillNothingIfOneOfTheProcessesIsDown() throws IOException {
        start(RUNS);

        assertThatThrownBy(() -> test.processes().kill(List.of(NODE, ProcessName.WALLET)))
                .hasMessage("wallet is not running.");
        assertThat(test.processes().anyRuns()).isTrue();
    }

    @Test
    void shouldStopTheProcessesOfAMovedFolderButNotThoseOfTheOriginalOfACopy() throws IOException {
        start(RUNS);
        TestHome copy = new TestHome(temp.resolve("copy"));
        copy.write("run/node-1.pid", Files.readString(test.home.pidFile(NODE)));
        assertThat(copy.processes().stopAll(_ -> {})).isEmpty();

        TestHome moved = new TestHome(Files.move(test.home.folder(), temp.resolve("moved")));

        assertThat(moved.processes().stopAll(_ -> {})).containsExactly(NODE);
    }

    @ParameterizedTest
    @CsvSource({"HOME/node-1, true", "HOME-other/node-1, false", "HOME/node-10, false"})
    void shouldStopANodeOfAnEarlierReleaseButNoStrangerWithItsNumber(String data, boolean isOurs) throws IOException {
        String mark =
                "-Drensa.data-dir=" + data.replace("HOME", test.home.folder().toString());
        Process process = new ProcessBuilder("sh", "-c", "echo; read -r _", mark, "-jar").start();
        assertThat(process.inputReader().readLine()).isEmpty();
        assertThat(test.write("run/node-1.pid", process.pid() + "\n").toFile().setLastModified(0))
                .isTrue();

        test.processes().stopAll(_ -> {});

        assertThat(SystemProcesses.hasEnded(process.toHandle())).isEqualTo(isOurs);
    }

    @Test
    void shouldWaitForTheLastThreadOfAKilledProcess() {
        assertThat(SystemProcesses.isUncollected("State:\tZ (zombie)\nThreads:\t12\n"))
                .isFalse();
        assertThat(SystemProcesses.isUncollected("State:\tZ (zombie)\nThreads:\t1\n"))
                .isTrue();
    }

    @Test
    void shouldCompleteAnInterruptedRestoreBeforeANodeStarts() throws IOException {
        test.write("node-1/restore-stage/chain/blocks", "restored");
        test.write("node-1/chain/blocks", "former");
        test.write("node-2/chain/blocks", "former");
        Path obstacle = test.write("node-2/aside", "");
        assertThatIOException().isThrownBy(() -> new ChainSwap(NODE, "7:ab:9", "aside").commit(test.home));
        Files.delete(obstacle);
        Path unmounted = Files.move(test.home.data(NODE), temp.resolve("unmounted"));
        assertThatThrownBy(() -> start(RUNS)).hasMessageContaining("If that volume is not mounted");
        Files.move(unmounted, test.home.data(NODE));

        start("cat chain/blocks; echo \"$@\"; " + RUNS);

        assertThat(test.home.log(NODE)).content().startsWith("restored").contains("-Drensa.trusted-block=7:ab:9");
        assertThat(test.home.nodesWithChains()).containsExactly(NODE);
        assertThat(test.home.data(NODE).resolve("aside/blocks")).hasContent("former");
    }

    private void start(String lines) throws IOException {
        test.launch(NODE, lines, InstantSource.system()).await(NODE, probe);
    }
}
