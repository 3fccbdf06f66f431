package dev.rensa.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class SystemProcessesTest {

    @Test
    void shouldKnowAProcessWhileItReplacesItsProgram() throws IOException {
        Process process = new ProcessBuilder(("env ".repeat(1_000) + "sleep 600").split(" ", -1)).start();
        try {
            String command;
            do {
                command = SystemProcesses.awaitCommandLine(process.toHandle());
                assertThat(command).isNotEmpty();
            } while (!command.startsWith("sleep"));
        } finally {
            process.destroyForcibly();
        }
    }
}
