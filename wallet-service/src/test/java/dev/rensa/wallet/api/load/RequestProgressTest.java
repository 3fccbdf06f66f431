package dev.rensa.wallet.api.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rensa.protocol.api.StalledTaskView;
import dev.rensa.service.database.DatabaseException;
import dev.rensa.service.progress.Dependency;
import dev.rensa.service.progress.Progress;
import dev.rensa.service.progress.Wait;
import jakarta.ws.rs.core.Response;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestProgressTest {

    private long seconds;
    private final Progress progress = new Progress(() -> seconds * 1_000);
    private final RequestProgress requests = new RequestProgress(progress);

    @Test
    void shouldReportAFailingRouteUntilThatRouteSucceeds() throws Exception {
        failSaleAfter(20);
        requests.watch("createTransfer", () -> "till 1", () -> true);
        requests.watch(
                "createSale",
                () -> "till 1",
                () -> Response.accepted().header("Idempotency-Replayed", true).build());
        failSaleAfter(20);

        assertThat(stalledAfter(0)).singleElement().satisfies(stalled -> {
            assertThat(stalled.detail()).isEqualTo("createSale fails: locked");
            assertThat(stalled.waitingMillis()).isEqualTo(40_000);
        });
        assertThat(stalledAfter(30)).hasSize(1);
        requests.watch("createSale", () -> "till 1", () -> true);
        assertThat(stalledAfter(0)).isEmpty();
    }

    @Test
    void shouldReportOneTillWhileOthersSell() throws Exception {
        failSaleAfter(20);
        requests.watch("createSale", () -> "till 2", () -> true);
        failSaleAfter(20);

        assertThat(stalledAfter(0)).hasSize(1);
    }

    @Test
    void shouldNotReportAShortFaultThatNoRequestFollows() {
        failSaleAfter(3);
        failSaleAfter(3);

        assertThat(stalledAfter(35)).isEmpty();
    }

    @Test
    void shouldNotReportASingleTimeout() {
        failSaleAfter(30);

        assertThat(stalledAfter(0)).isEmpty();
    }

    @Test
    void shouldReportRareRequestsUntilClientsStopTrying() {
        failSaleAfter(0);
        seconds += 300;
        failSaleAfter(0);

        assertThat(stalledAfter(40)).extracting(StalledTaskView::waitsFor).containsExactly("database");
        assertThat(stalledAfter(460)).extracting(StalledTaskView::waitsFor).containsExactly("request");
        assertThat(stalledAfter(101)).isEmpty();
    }

    @Test
    void shouldEndItsReportWithAnOutageOfTheWholeDatabase() {
        progress.beginCommonWait(this, new Wait(Dependency.DATABASE, "no primary"));
        failSaleAfter(20);
        failSaleAfter(20);
        progress.endCommonWait(this);

        assertThat(stalledAfter(0)).isEmpty();
    }

    private void failSaleAfter(int duration) {
        assertThatThrownBy(() -> requests.watch("createSale", () -> "till 1", () -> {
                    seconds += duration;
                    throw new DatabaseException("locked", new SQLException());
                }))
                .hasMessage("locked");
    }

    private List<StalledTaskView> stalledAfter(int duration) {
        seconds += duration;
        requests.report();
        return progress.stalled();
    }
}
