package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the scripts name the folder of a network. */
class NetworkFolderTest {

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(strings = {"real/new", "real//new/", "real/../real/new", "link/new"})
    void shouldSpellAFolderInOneWayBeforeAndAfterItExists(String spelling) throws IOException {
        Path real = Files.createDirectory(temp.toRealPath().resolve("real"));
        Files.createSymbolicLink(temp.resolve("link"), real);
        String question = "cd \"$home\"; home_find '%s'; printf %%s \"$home\"".formatted(spelling);

        String before = ScriptParts.run(temp, "home", question).output();
        Files.createDirectory(real.resolve("new"));
        String after = ScriptParts.run(temp, "home", question).output();

        assertThat(before).isEqualTo(real + "/new");
        assertThat(after).isEqualTo(before);
    }
}
