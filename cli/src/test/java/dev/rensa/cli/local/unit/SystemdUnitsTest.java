package dev.rensa.cli.local.unit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rensa.cli.local.NetworkSettings;
import dev.rensa.cli.local.ProcessName;
import dev.rensa.cli.local.ProcessTable;
import dev.rensa.cli.local.TestHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The units of a folder whose name needs every kind of quoting. */
@Timeout(120)
class SystemdUnitsTest {

    private static final ProcessName NODE = ProcessName.FIRST_NODE;

    @TempDir
    Path temp;

    private TestHome test;
    private SystemdUnits units;

    @BeforeEach
    void rememberANetwork() throws IOException {
        test = new TestHome(temp.resolve("bank's 100%z \"$HOME\""), "RENSA_ADMIN_KEY=swordfish");
        test.home.remember(NetworkSettings.defaults(-33));
        units = new SystemdUnits(test.home, "bank", test.terminal);
    }

    @Test
    @Tag("system")
    void shouldPassTheCheckOfSystemd() throws Exception {
        Path analyze = Path.of("/usr/bin/systemd-analyze");
        assumeTrue(Files.isExecutable(analyze), "systemd-analyze is not installed");
        List<String> command = new ArrayList<>(List.of(analyze.toString(), "verify", "--recursive-errors=no"));
        for (var unit : units.files().entrySet()) {
            command.add(Files.writeString(temp.resolve(unit.getKey()), unit.getValue())
                    .toString());
        }

        Process check = new ProcessBuilder(command).redirectErrorStream(true).start();

        assertThat(check.inputReader().readAllAsString()).doesNotContain("bank");
        assertThat(check.waitFor()).isZero();
    }

    @Test
    void shouldCopyNoVariable() throws IOException {
        assertThat(units.files().values()).hasSize(6).noneMatch(text -> text.contains("swordfish"));
        assertThat(units.omittedVariables()).containsExactly("RENSA_ADMIN_KEY");
    }

    @Test
    void shouldStartWithThePresentSettingsAndLeaveTheServiceToSystemd() throws IOException {
        test.install(NODE, "echo \"$@\"; read -r _");
        test.write("network/trusted-block", "7:ab:9\n");
        units.prepare(NODE);

        Process service =
                new ProcessBuilder("bash", test.home.run().resolve("node-1.sh").toString()).start();
        try {
            assertThat(service.inputReader().readLine()).contains("-Drensa.trusted-block=7:ab:9");
            assertThatThrownBy(() -> test.processes().stopAll(_ -> {})).hasMessageContaining("bank.target bank-node-1");
            assertThatThrownBy(() -> test.processes().start(List.of(ProcessName.WALLET)))
                    .hasMessageContaining("bank.target");
            assertThatThrownBy(() -> units.prepare(NODE)).hasMessageContaining("already running");

            service.destroyForcibly().onExit().join();
            ProcessTable.print(test.home, test.terminal, false);
            assertThat(test.output()).containsPattern("node-1 has ended.*journalctl --unit bank-node-1");
        } finally {
            service.destroyForcibly();
        }
    }
}
