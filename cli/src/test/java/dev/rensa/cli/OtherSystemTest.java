package dev.rensa.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.cli.local.RensaScript;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy of the command line on a system for which it has no native library. */
class OtherSystemTest {

    @Test
    void shouldSayWhyItCannotSign(@TempDir Path folder) {
        Path words = folder.resolve("words.txt");

        var outcome = RensaScript.at(Path.of(System.getProperty("java.home"), "bin/java"))
                .with("CLASSPATH", System.getProperty("java.class.path"))
                .run("-Dos.arch=sparc", RensaCli.class.getName(), "guardian", "create", "--save-words=" + words);

        assertThat(outcome.output()).contains("needs the native library secp256k1", "sparc");
        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(words).doesNotExist();
    }
}
