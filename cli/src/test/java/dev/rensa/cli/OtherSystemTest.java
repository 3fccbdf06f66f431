package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy of the command line on a system for which it has no native library. */
class OtherSystemTest {

    @Test
    void shouldSayWhyItCannotSign(@TempDir Path folder) throws Exception {
        Path words = folder.resolve("words.txt");

        Process run = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "--class-path=" + System.getProperty("java.class.path"),
                        "-Dos.arch=sparc",
                        RensaCli.class.getName(),
                        "guardian",
                        "create",
                        "--save-words=" + words)
                .start();

        assertThat(run.errorReader().readAllAsString()).contains("needs the native library secp256k1", "sparc");
        assertThat(run.waitFor()).isEqualTo(2);
        assertThat(words).doesNotExist();
    }
}
