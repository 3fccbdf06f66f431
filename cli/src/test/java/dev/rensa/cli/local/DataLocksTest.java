package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A service in another container holds its lock, and its process id means nothing here. */
@Timeout(120)
class DataLocksTest {

    private static final String HOLDER = """
            void main(String[] files) throws IOException {
                try (var file = FileChannel.open(Path.of(files[0]), StandardOpenOption.WRITE)) {
                    IO.println(file.lock().isValid());
                    System.in.read();
                }
            }
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"node-1, chain/ledger/LOCK", "wallet, wallet.lock"})
    void shouldChangeNothingUntilTheLockIsFree(String service, String file) throws IOException {
        TestHome test = new TestHome(folder);
        CommandLine.populateCommand(test.terminal, "--yes");
        test.home.remember(NetworkSettings.defaults(-33));
        ProcessName name = test.home.settings().named(service);
        test.write("run/" + name + ".pid", "999999999");
        Path lock = test.write(name + "/" + file, "");
        List<String> program = List.of(test.write("Holder.java", HOLDER).toString(), lock.toString());
        Process holder =
                new ProcessBuilder(new ServiceCommand(name.kind(), Map.of(), Map.of()).ofJava(program)).start();
        HomeProcesses processes = test.processes();
        try {
            assertThat(holder.inputReader().readLine()).isEqualTo("true");

            assertRefused(processes::reset);
            assertRefused(() -> processes.stopAll(_ -> {}));
            assertRefused(() -> processes.kill(List.of(name)));
            assertRefused(() -> processes.start(List.of(name)));
            assertRefused(() -> processes.prepareForUnit(name));
            if (name.isNode()) {
                assertRefused(() -> new ChainSwap(name, "7:ab:9", "aside").commit(test.home));
            }
            ProcessTable.print(test.home, test.terminal, false);
            assertThat(test.output())
                    .containsPattern(name + " .* runs elsewhere")
                    .doesNotContain("Nothing is running");
            assertThat(lock).exists();
        } finally {
            holder.destroyForcibly().onExit().join();
        }

        processes.reset();
        assertThat(lock).doesNotExist();
    }

    private static void assertRefused(ThrowingCallable command) {
        assertThatThrownBy(command).hasMessageContaining("Stop it where it was started");
    }
}
