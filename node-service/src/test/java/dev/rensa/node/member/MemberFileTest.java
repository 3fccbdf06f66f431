package dev.rensa.node.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.node.peer.PeerNode;
import dev.rensa.protocol.member.MemberList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberFileTest {

    private static final String BANK = "bank=" + PeerNode.identity(1).nodeKey();
    private static final String SHOP = "shop=" + PeerNode.identity(2).nodeKey();

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"nonsense,Line 1", "'',names no member", ",does not exist"})
    void shouldKeepTheLastGoodListAlsoOverARestart(@Nullable String content, String cause) throws IOException {
        Path path = Files.writeString(folder.resolve("members.txt"), BANK);
        MemberFile file = new MemberFile(path, folder, false);

        Files.delete(path);
        if (content != null) {
            Files.writeString(path, content);
        }
        file.reload();
        file.reload();

        for (MemberFile each : List.of(file, new MemberFile(path, folder, false))) {
            assertThat(each.list()).isEqualTo(MemberList.parse(BANK));
            assertThat(each.problem().orElseThrow()).contains(cause);
        }
        Files.delete(folder.resolve(MemberFile.COPY));
        assertThatThrownBy(() -> new MemberFile(path, folder, false)).hasMessageContaining(cause);

        Files.writeString(path, BANK);
        file.reload();
        file.reload();
        assertThat(file.problem()).isEmpty();
    }

    /** A list is written as its revision, with a + if it names the shop. The revision that added it may follow. */
    @ParameterizedTest
    @CsvSource({
        "true,  0+ 1 0+,    1,  true",
        "true,  1 0+,       1,  true",
        "true,  0+ 0 0+,    0,  true",
        "true,  0+ 1 1+,    1,  true",
        "true,  0 1+ 0,     1+, true",
        "true,  0 1+ 0 1+,  1+, false",
        "true,  0+ 1 2 3+,  2,  true",
        "true,  1+1 2 3+1,  2,  true",
        "true,  0+ 1 2+2,   2+, false",
        "false, 0+ 1 0+,    0+, false"
    })
    void shouldRefuseAnEarlierListAlsoOverARestart(
            boolean staysRemoved, String lists, String inForce, boolean hasProblem) throws IOException {
        List<String> steps = List.of(lists.split(" ", -1));
        Path path = Files.writeString(folder.resolve("members.txt"), textOf(steps.getFirst()));
        MemberFile file = new MemberFile(path, folder, staysRemoved);

        for (String step : steps) {
            Files.writeString(path, textOf(step));
            file.reload();
            file.reload();
        }

        for (MemberFile each : List.of(file, new MemberFile(path, folder, staysRemoved))) {
            assertThat(each.list()).isEqualTo(MemberList.parse(textOf(inForce)));
            assertThat(each.problem().isPresent()).isEqualTo(hasProblem);
        }
    }

    private static String textOf(String list) {
        String stamp = list.length() > 2 ? " # added in revision " + list.charAt(2) : "";
        String members = list.contains("+") ? BANK + "\r\n" + SHOP + stamp : BANK;
        return list.startsWith("0") ? members : "# revision " + list.charAt(0) + "\r\n" + members;
    }

    @Test
    void shouldFollowASwappedLinkWhenItSeesTheSameContentTwice() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("old")).resolve("list"), BANK);
        Files.writeString(Files.createDirectory(folder.resolve("new")).resolve("list"), SHOP);
        Path data = Files.createSymbolicLink(folder.resolve("..data"), Path.of("old"));
        MemberFile file =
                new MemberFile(Files.createSymbolicLink(folder.resolve("list"), data.resolve("list")), folder, false);

        Files.move(
                Files.createSymbolicLink(folder.resolve("next"), Path.of("new")), data, StandardCopyOption.ATOMIC_MOVE);

        file.reload();
        assertThat(file.list()).isEqualTo(MemberList.parse(BANK));
        file.reload();
        assertThat(file.list()).isEqualTo(MemberList.parse(SHOP));
    }
}
