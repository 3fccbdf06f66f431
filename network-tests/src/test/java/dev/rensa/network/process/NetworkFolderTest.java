package dev.rensa.network.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the scripts name the folder of a network, and what keeps its nodes apart from those of other folders. */
class NetworkFolderTest {

    @TempDir
    Path temp;

    @Test
    void shouldKeepThePeerGroupOfAFolderButGiveACopyItsOwn() throws IOException {
        Path first = Files.createDirectory(temp.resolve("first"));
        Path copy = Files.createDirectory(temp.resolve("copy"));

        String group = peerGroup(first);
        Files.copy(first.resolve("peer-group"), copy.resolve("peer-group"));

        assertThat(group).matches("[0-9a-f]{32}-[0-9]+");
        assertThat(peerGroup(first)).isEqualTo(group);
        assertThat(peerGroup(copy)).matches("[0-9a-f]{32}-[0-9]+").isNotEqualTo(group);
    }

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

    @Test
    void shouldWarnInsteadOfWritingThroughALinkedGitignore() throws IOException {
        Path shared = Files.createFile(temp.resolve("shared"));
        Files.createSymbolicLink(temp.resolve(".gitignore"), shared);

        assertThat(ScriptParts.run(temp, "console home", "home_hide_from_git").output())
                .contains("Do not commit");
        assertThat(shared).isEmptyFile();
    }

    private static String peerGroup(Path home) throws IOException {
        return ScriptParts.run(home, "home", "home_make_peer_group; home_peer_group")
                .output();
    }
}
