package dev.rensa.service.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.api.StalledTaskView;
import dev.rensa.service.node.NodeUnavailableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ProgressTest {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Wait FOR_LEDGER = new Wait(Dependency.LEDGER, "no block");

    private long seconds;
    private final Progress progress = new Progress(() -> seconds * 1_000);
    private final Task task = progress.task("books");

    @Test
    void shouldKeepTheAgeThroughFailuresUntilASuccess() {
        for (; seconds < 30; seconds++) {
            task.run(() -> {
                throw new NodeUnavailableException("no node");
            });
            assertThat(progress.stalled()).isEmpty();
        }
        task.run(() -> task.waitsFor(Dependency.VAULT, "locked"));

        assertThat(progress.stalled()).containsExactly(new StalledTaskView("books", "vault", "locked", 30_000, 30_000));
        task.run(() -> {});
        assertThat(progress.stalled()).isEmpty();
    }

    @Test
    void shouldReportAnOldItemAlthoughOthersFinish() {
        for (; seconds < 30; seconds++) {
            task.run(() -> task.setBacklog(Map.of("old", FOR_LEDGER, "new " + seconds, FOR_LEDGER)));
        }

        assertThat(progress.stalled())
                .containsExactly(new StalledTaskView("books", "ledger", "no block", 30_000, 1_000));
        task.setBacklog(Map.of("new 29", FOR_LEDGER));
        assertThat(task.waitingMillis()).isEqualTo(1_000);
    }

    @Test
    void shouldBeReadableWhileItsThreadIsBlockedAndSkipFurtherRounds() {
        task.run(() -> {
            seconds = 30;
            List<StalledTaskView> seen = CompletableFuture.supplyAsync(() -> {
                        task.run(() -> {});
                        return progress.stalled();
                    })
                    .join();

            assertThat(seen).extracting(StalledTaskView::waitsFor).containsExactly("process");
        });
    }

    @Test
    void shouldHangOnlyIfNoFailureOrOutageExplainsTheSilence() {
        task.alive();
        seconds += 120;
        assertThat(task.hangs(LIMIT)).isTrue();
        task.waitsFor(Dependency.NODES, "no node");
        assertThat(task.hangs(LIMIT)).isFalse();

        Wait outage = new Wait(Dependency.STANDBY, "away");
        progress.beginCommonWait(this, outage);
        seconds += 600;
        assertThat(task.hangs(LIMIT)).isFalse();
        assertThat(task.stall()).contains(outage);

        progress.endCommonWait(this);
        seconds += 119;
        assertThat(task.hangs(LIMIT)).isFalse();
        seconds++;
        progress.endCommonWait(this);
        assertThat(task.hangs(LIMIT)).isTrue();
    }

    @Test
    void shouldLogAStallWithRemindersAndItsEnd() {
        List<String> lines = new ArrayList<>();
        StallLog log = new StallLog(progress, lines::add, lines::add);
        task.setBacklog(Map.of("item", FOR_LEDGER));

        for (; seconds < 400; seconds++) {
            log.check();
        }
        task.setBacklog(Map.of());
        log.check();
        log.check();

        assertThat(lines)
                .containsExactly(
                        "The task books has waited 30 s for the ledger: no block",
                        "The task books has waited 330 s for the ledger: no block",
                        "The task books makes progress again");
    }
}
