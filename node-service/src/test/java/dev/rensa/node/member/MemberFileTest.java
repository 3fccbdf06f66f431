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

    @Test
    void shouldIgnoreEveryEarlierLineOfARemovedMemberAlsoOverARestart() throws IOException {
        Path path = Files.writeString(folder.resolve("members.txt"), BANK + "\n" + SHOP);
        MemberFile file = new MemberFile(path, folder, true);
        change(file, BANK, SHOP + " # audits us");
        change(file, BANK);

        for (String earlier : List.of(SHOP, SHOP + "@shop.example:7400 # audits us")) {
            change(file, BANK + "@bank.example:7400", earlier);

            for (MemberFile each : List.of(file, new MemberFile(path, folder, true))) {
                assertThat(each.list()).isEqualTo(MemberList.parse(BANK + "@bank.example:7400"));
                assertThat(each.problem().orElseThrow()).contains("shop");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true,# added again", "false,''"})
    void shouldAdmitARemovedMemberAgain(boolean staysRemoved, String comment) throws IOException {
        Path path = Files.writeString(folder.resolve("members.txt"), BANK + "\n" + SHOP);
        MemberFile file = new MemberFile(path, folder, staysRemoved);
        change(file, BANK);

        change(file, BANK, SHOP + comment);

        for (MemberFile each : List.of(file, new MemberFile(path, folder, staysRemoved))) {
            assertThat(each.list().members()).hasSize(2);
            assertThat(each.problem()).isEmpty();
        }
    }

    private void change(MemberFile file, String... lines) throws IOException {
        Files.write(folder.resolve("members.txt"), List.of(lines));
        file.reload();
        file.reload();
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
