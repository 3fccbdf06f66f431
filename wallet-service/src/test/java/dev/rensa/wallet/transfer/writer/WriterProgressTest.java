package dev.rensa.wallet.transfer.writer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Wait;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriterProgressTest {

    private final DatabaseException failure = new DatabaseException("locked", new SQLException());

    private long seconds;
    private final WriterProgress writer = new WriterProgress(new Progress(() -> seconds * 1_000), true, Duration.ZERO);

    @Test
    void shouldReportWritesThatKeepFailingWhileLeaseAndBlocksAreStored() {
        for (; seconds <= 30; seconds += 5) {
            writer.failed(failure);
            writer.committed(List.of());
            writer.turned();
        }

        assertThat(writer.stall()).contains(new Wait(Dependency.DATABASE, "locked"));
        assertThat(writer.blockage()).isEmpty();
        seconds += 15;
        writer.turned();
        assertThat(writer.stall()).isEmpty();
    }

    @Test
    void shouldBeBlockedUntilItHasItsLeaseAgain() {
        writer.failed(failure);
        seconds += 30;
        writer.turned();

        assertThat(writer.blockage()).isPresent();
        writer.renewed();
        assertThat(writer.blockage()).isEmpty();
    }

    @Test
    void shouldNotAskForARestartDuringALongRestore() {
        writer.turned();

        writer.whileRestoring(() -> {
            seconds += 600;
            assertThat(writer.writing().hangs(Duration.ofMinutes(2))).isFalse();
            assertThat(writer.blockage()).isEmpty();
            assertThat(writer.writing().stall().map(Wait::dependency)).contains(Dependency.RESTORE);
        });
    }
}
