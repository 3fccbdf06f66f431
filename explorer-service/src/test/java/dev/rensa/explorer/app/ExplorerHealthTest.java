package dev.rensa.explorer.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.explorer.index.IndexProgress;
import dev.rensa.explorer.index.IndexProgress.State;
import dev.rensa.explorer.index.TestDatabase;
import java.nio.file.Path;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplorerHealthTest {

    @TempDir
    private Path folder;

    @Test
    void shouldNotBeReadyWhileTheIndexCannotBeWritten() {
        // The database still answers what is asked of it, as with a full disk.
        var queries = TestDatabase.sqlite(folder.resolve("index.db")).queries();

        HealthCheckResponse full = ExplorerHealth.index(
                queries, new IndexProgress(State.FAILED, 5, 9, 0, -1, "database or disk is full", false));
        HealthCheckResponse well =
                ExplorerHealth.index(queries, new IndexProgress(State.CURRENT, 9, 9, 0, -1, "indexed", false));

        assertThat(full.getStatus()).isEqualTo(Status.DOWN);
        assertThat(full.getData().orElseThrow()).containsEntry("detail", "database or disk is full");
        assertThat(well.getStatus()).isEqualTo(Status.UP);
        assertThat(well.getData().orElseThrow()).containsEntry("state", "current");
    }
}
