package dev.rensa.wallet.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.wallet.fixture.FakeChain;
import dev.rensa.wallet.fixture.FakeNode;
import dev.rensa.wallet.fixture.WalletBench;
import dev.rensa.wallet.problem.WalletProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporarySpaceTest {

    @Test
    void shouldRefuseABackupBeforeItOutgrowsTheSpace(@TempDir Path directory) throws IOException {
        FakeChain chain = FakeChain.development();
        Path file = directory.resolve("backup");
        try (WalletBench wallet = new WalletBench(directory, chain, List.of(new FakeNode("a", chain)))) {
            assertThatThrownBy(() ->
                            wallet.backups().write(new TemporarySpace(directory, 500).write(file), "a passphrase"))
                    .isInstanceOfSatisfying(
                            BackupException.class,
                            refusal -> assertThat(refusal.problem()).isEqualTo(WalletProblem.BACKUP_TOO_LARGE));
            assertThat(Files.size(file)).isLessThanOrEqualTo(500);

            wallet.backups().write(new TemporarySpace(directory, 100_000).write(file), "a passphrase");
            assertThat(Files.size(file)).isGreaterThan(500);
        }
    }

    @Test
    void shouldOfferNoMoreThanIsFree(@TempDir Path directory) {
        assertThat(new TemporarySpace(directory, Long.MAX_VALUE).bytes())
                .isLessThan(directory.toFile().getTotalSpace());
    }
}
