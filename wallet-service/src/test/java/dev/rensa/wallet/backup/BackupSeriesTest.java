package dev.rensa.wallet.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.rensa.fixture.GitRepository;
import dev.rensa.wallet.fixture.TestDatabase;
import dev.rensa.wallet.key.MasterSecret;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.store.JdbcArchive;
import dev.rensa.wallet.store.JdbcVaultStore;
import dev.rensa.wallet.store.WalletDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class BackupSeriesTest implements BackupSeries.Register {

    @TempDir
    Path directory;

    private final Set<String> names = new HashSet<>();
    private WalletDatabase database;
    private Backups backups;
    private BackupSeries folder;
    private Path first;
    private boolean isWritable = true;

    @BeforeEach
    void makeOneBackup() throws IOException {
        openWallet("own");
        folder = new BackupSeries(directory.resolve("backups"));
        first = backUp(10, 1);
    }

    private void openWallet(String name) throws IOException {
        SecureRandom random = new SecureRandom();
        Path home = Files.createDirectories(directory.resolve(name));
        database = TestDatabase.sqlite(home).open();
        MasterSecret secret = MasterSecret.ofFile(Files.writeString(home.resolve("secret"), "5e".repeat(16)));
        Vault vault = Vault.open(new JdbcVaultStore(database), Optional.of(secret), random, Clock.systemUTC());
        backups = new Backups(new JdbcArchive(database, () -> null), vault, random, Clock.systemUTC());
    }

    @Test
    void shouldGoOnAfterAFailoverHasLostTheRecordOfTheNewestBackup() throws IOException {
        names.clear();

        assertThat(backUp(20, 2)).exists();
    }

    @Test
    void shouldKeepANewerBackupWhileTheRestoreOfAnOlderOneIsUnconfirmed() throws IOException {
        Path newer = backUp(20, 2);
        openWallet("restored");
        try (InputStream file = Files.newInputStream(first);
                Backups.Opened backup = backups.open(file, "a passphrase")) {
            backup.restore(() -> {});
        }
        names.remove(newer.getFileName().toString());

        assertThatIOException().isThrownBy(() -> backUp(30, 1)).withMessageContaining("unconfirmed restore");
        database.update("UPDATE restore_review SET confirmed_at = 1");
        assertThat(backUp(30, 1)).exists();
    }

    @Test
    void shouldDeleteOnlyItsOldestBackups() throws IOException {
        Path foreign = Files.createFile(first.resolveSibling("wallet.backup"));
        Path second = backUp(20, 2);

        Path third = backUp(30, 2);

        assertThat(first).doesNotExist();
        assertThat(second).exists();
        assertThat(foreign).exists();
        assertThat(folder.newest()).contains(third);
    }

    /** Another user may copy the encrypted files elsewhere, such as a pod that shares only the volume's group. */
    @Test
    void shouldLetTheUmaskDecideWhoReadsABackup() throws IOException {
        Path ordinary = Files.createFile(directory.resolve("ordinary"));

        assertThat(Files.getPosixFilePermissions(first)).isEqualTo(Files.getPosixFilePermissions(ordinary));
    }

    @Test
    void shouldKeepBackupsOutOfGit() throws IOException {
        GitRepository repository = new GitRepository(directory.resolve("backups"));

        backUp(20, 2);

        assertThat(repository.committable()).containsOnly("wallet.lock");
    }

    @Test
    void shouldKeepTheLastGoodBackupIfTheNextIsWrong() throws IOException {
        assertThatIOException().isThrownBy(() -> backUp(9, 1)).withMessageContaining("clock");

        database.update(
                "INSERT INTO audit_entry (id, at, actor, action, detail) VALUES ('1', 1, 'a', 'b', ?)",
                "x".repeat(BoundedLines.MAX_LENGTH));
        assertThatIOException().isThrownBy(() -> backUp(20, 1)).withMessageContaining("too long");

        names.clear();
        openWallet("other");
        assertThatIOException().isThrownBy(() -> backUp(30, 1)).withMessageContaining("another wallet");

        assertThat(folder.newest()).contains(first);
        assertThat(first.getParent()).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void shouldGoOnAfterABackupThatTheDatabaseCouldNotRegister() throws IOException {
        isWritable = false;
        Path unlisted = backUp(20, 1);
        isWritable = true;
        assertThat(folder.newest()).contains(unlisted);

        Set<String> own = Set.copyOf(names);
        names.clear();
        openWallet("other");
        assertThatIOException().isThrownBy(() -> backUp(30, 1)).withMessageContaining("another wallet");

        names.addAll(own);
        openWallet("own");
        assertThat(backUp(30, 1)).exists();
        assertThat(first).doesNotExist();
        assertThat(unlisted).doesNotExist();
    }

    private Path backUp(long second, int keep) throws IOException {
        return folder.add(backups, "a passphrase", this, Instant.ofEpochSecond(second), keep);
    }

    @Override
    public boolean add(String name) {
        return isWritable && names.add(name);
    }

    @Override
    public boolean has(String name) {
        return names.contains(name);
    }
}
