package dev.rensa.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.quorum.TrustedBlock;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first file has decayed unnoticed, so a run fails exactly if it reads the whole folder. */
class BackupCursorTest {

    @TempDir
    private Path folder;

    private final FinalChain node = new FinalChain("cursor");
    private Optional<TrustedBlock> trusted = Optional.empty();

    @BeforeEach
    void backUpAndDecay() throws IOException {
        backUp(node.grow(1).addValidator());
        backUp(node.grow(2));
        backUp(node.grow(2));
        backUp(node);
        FileTime written = Files.getLastModifiedTime(file(1));
        Files.write(file(1), new byte[(int) Files.size(file(1))]);
        Files.setLastModifiedTime(file(1), written);
    }

    @Test
    void shouldGoOnWithTheValidatorsOfTheFilesThatItSkips() throws IOException {
        backUp(node.grow(2));
        backUp(node.grow(2));
        backUp(node);

        assertThat(new BackupFolder(folder).files()).containsExactly(file(1), file(3), file(5), file(7), file(9));
    }

    @Test
    void shouldReadEverythingIfTheCursorIsDamagedOrMissing() throws IOException {
        Path cursor = folder.resolve("cursor");
        byte[] intact = Files.readAllBytes(cursor);
        for (int i = 0; i < intact.length; i++) {
            byte[] changed = intact.clone();
            changed[i] ^= 1;
            for (byte[] damaged : List.of(changed, Arrays.copyOf(intact, i))) {
                Files.write(cursor, damaged);
                assertFullPass();
            }
        }
        Files.delete(cursor);
        assertFullPass();
    }

    @Test
    void shouldReadEverythingForAnotherTrustedBlock() {
        trusted = Optional.of(new TrustedBlock(6, node.chain().head().hash()));

        assertFullPass();
    }

    @Test
    void shouldReadEverythingIfASkippedFileHasChanged() throws IOException {
        Files.setLastModifiedTime(file(3), FileTime.fromMillis(0));

        assertFullPass();
    }

    @Test
    void shouldReadEverythingIfTheFolderHasGoneBack() throws IOException {
        Files.delete(file(5));

        assertFullPass();
    }

    private void assertFullPass() {
        assertThatThrownBy(() -> backUp(node)).hasMessageContaining("damaged at the file " + file(1));
    }

    private void backUp(FinalChain chain) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        ChainBackup.run(chain.source(), folder, trusted, new ProgressBar(nowhere, false, () -> 0));
    }

    private Path file(long firstHeight) {
        return folder.resolve("blocks-%012d.rensa".formatted(firstHeight));
    }
}
