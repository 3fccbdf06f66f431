package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.local.unit.SystemdUnits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which networks trade peak speed for a shorter start. */
class QuickStartTest {

    private static final String SIMPLE_COMPILER = "-XX:TieredStopAtLevel=1";
    private static final String UNVERIFIED = "-XX:-BytecodeVerificationRemote";
    private static final String UNCHOSEN = "RENSA_PACKAGING=";
    private static final NetworkSettings WITH_LAB = new NetworkSettings(3, true, 8081, 7401, 9001, 8090, 8070);

    @TempDir
    Path folder;

    @Test
    void shouldStartATestNetworkOfACheckoutQuickly() throws IOException {
        assertThat(command(WITH_LAB, UNCHOSEN)).contains(SIMPLE_COMPILER, UNVERIFIED);
    }

    @Test
    void shouldLeaveTheCompilerToTheUser() throws IOException {
        assertThat(command(WITH_LAB, "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=4"))
                .doesNotContain(SIMPLE_COMPILER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"jvm", "cache"})
    void shouldKeepFullSpeedWithAChosenPackaging(String packaging) throws IOException {
        assertFullSpeed(command(WITH_LAB, "RENSA_PACKAGING=" + packaging));
    }

    @Test
    void shouldKeepFullSpeedWithoutTheLab() throws IOException {
        assertFullSpeed(command(NetworkSettings.defaults(0), UNCHOSEN));
    }

    @ParameterizedTest
    @EnumSource(names = {"NETWORK", "LISTEN", "SERVE"})
    void shouldKeepFullSpeedForOtherMachines(LinkEntry link) throws IOException {
        assertFullSpeed(command(WITH_LAB.with(OutsideLinks.NONE.with(link, "127.0.0.1")), UNCHOSEN));
    }

    @Test
    void shouldKeepFullSpeedInTheArchive() throws IOException {
        Files.createFile(folder.resolve("VERSION"));

        assertFullSpeed(command(WITH_LAB, UNCHOSEN));
    }

    @Test
    void shouldKeepFullSpeedInSystemdUnits() throws IOException {
        TestHome test = new TestHome(folder, UNCHOSEN);
        test.home.remember(WITH_LAB);

        assertThat(new SystemdUnits(test.home, "rensa", test.terminal).files().get("rensa-wallet.service"))
                .contains("RENSA_PACKAGING=jvm");
    }

    private static void assertFullSpeed(List<String> command) {
        assertThat(command).doesNotContain(SIMPLE_COMPILER, UNVERIFIED);
    }

    private List<String> command(NetworkSettings network, String variable) throws IOException {
        TestHome test = new TestHome(folder, UNCHOSEN, variable);
        test.write("wallet-service/target/quarkus-app/quarkus-run.jar", "runner");
        return test.processes().command(ProcessName.WALLET, network);
    }
}
