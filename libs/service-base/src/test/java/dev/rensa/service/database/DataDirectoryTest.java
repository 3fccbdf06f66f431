package dev.rensa.service.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rensa.fixture.GitRepository;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryTest {

    @TempDir
    private Path parent;

    @Test
    void shouldKeepTheDatabaseOutOfGit() throws IOException {
        GitRepository repository = new GitRepository(parent);

        try (DataDirectory directory = new DataDirectory(parent, "wallet")) {
            directory.lock();
            Files.createFile(parent.resolve("wallet.db"));
            Files.createFile(parent.resolve("wallet.db-wal"));
        }

        assertThat(repository.committable()).containsOnly("wallet.lock");
    }

    @Test
    void shouldOpenAlthoughTheGitignoreCannotBeWritten() throws IOException {
        Files.createDirectory(parent.resolve(".git"));
        // Permissions would not stop root.
        Files.createDirectory(parent.resolve(".gitignore"));

        try (DataDirectory directory = new DataDirectory(parent, "wallet")) {
            assertThatCode(directory::lock).doesNotThrowAnyException();
        }
    }

    @Test
    void shouldNotWriteThroughALinkedGitignore() throws IOException {
        Files.createDirectory(parent.resolve(".git"));
        Path rules = Files.createFile(parent.resolve("rules"));
        Files.createSymbolicLink(parent.resolve(".gitignore"), rules);

        try (DataDirectory directory = new DataDirectory(parent, "wallet")) {
            directory.lock();
        }

        assertThat(rules).isEmptyFile();
    }

    @Test
    void shouldKeepOthersOutUntilItIsGivenBack() throws IOException {
        Path path = parent.resolve("made").resolve("data");
        try (DataDirectory directory = new DataDirectory(path, "explorer")) {
            directory.lock();
            assertThat(isFree(path)).isFalse();
        }

        assertThat(isFree(path)).isTrue();
        try (DataDirectory next = new DataDirectory(path, "explorer")) {
            next.lock();
            assertThat(isFree(path)).isFalse();
        }
    }

    private static boolean isFree(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path.resolve("explorer.lock"), StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }
}
