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
        MemberFile file = new MemberFile(path, folder);

        Files.delete(path);
        if (content != null) {
            Files.writeString(path, content);
        }
        file.reload();
        file.reload();

        for (MemberFile each : List.of(file, new MemberFile(path, folder))) {
            assertThat(each.list()).isEqualTo(MemberList.parse(BANK));
            assertThat(each.problem().orElseThrow()).contains(cause);
        }
        Files.delete(folder.resolve(MemberFile.COPY));
        assertThatThrownBy(() -> new MemberFile(path, folder)).hasMessageContaining(cause);

        Files.writeString(path, BANK);
        file.reload();
        file.reload();
        assertThat(file.problem()).isEmpty();
    }

    @Test
    void shouldFollowASwappedLinkWhenItSeesTheSameContentTwice() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("old")).resolve("list"), BANK);
        Files.writeString(Files.createDirectory(folder.resolve("new")).resolve("list"), SHOP);
        Path data = Files.createSymbolicLink(folder.resolve("..data"), Path.of("old"));
        MemberFile file =
                new MemberFile(Files.createSymbolicLink(folder.resolve("list"), data.resolve("list")), folder);

        Files.move(
                Files.createSymbolicLink(folder.resolve("next"), Path.of("new")), data, StandardCopyOption.ATOMIC_MOVE);

        file.reload();
        assertThat(file.list()).isEqualTo(MemberList.parse(BANK));
        file.reload();
        assertThat(file.list()).isEqualTo(MemberList.parse(SHOP));
    }
}
