package dev.rensa.network.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.client.json.JsonObject;
import dev.rensa.client.view.OperationDetails;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The parts of the rehearsal that judge its result, without a cluster. */
class RehearsalTest {

    @Test
    void shouldUseFourMachinesThatTakePodsAlsoWhileOneIsOff() {
        Machines machines = Machines.of("""
            control-plane node-role.kubernetes.io/control-plane
            worker5
            worker4 node.kubernetes.io/unreachable node.kubernetes.io/unreachable
            worker
            worker2
            worker3
            """);

        assertThat(machines.names()).containsExactly("worker", "worker2", "worker3", "worker4");
        assertThat(machines.failing()).isEqualTo("worker4");
        assertThat(machines.hasOnePerValidator()).isTrue();
    }

    @Test
    void shouldPutEverythingOnTheOnlyMachine() {
        Machines machines = Machines.of("minikube ");

        assertThat(machines.primary()).isEqualTo("minikube");
        assertThat(machines.hasOnePerValidator()).isFalse();
    }

    @Test
    void shouldHaveOneCheckForEachPointOfTheChecklist() throws IOException {
        List<String> points = ChecklistPoint.documented();

        assertThat(points)
                .allSatisfy(point -> assertThat(ChecklistPoint.matching(point))
                        .as("ChecklistPoint needs one phrase of: %s", point)
                        .hasSize(1));
        assertThat(points).flatMap(ChecklistPoint::matching).containsExactlyInAnyOrder(ChecklistPoint.values());
    }

    @Test
    void shouldTickAPointOnlyAfterAllItsChecksHavePassed() throws IOException {
        RehearsalReport report = new RehearsalReport();

        report.check("machines", () -> {});
        report.check("wallet-tls", () -> {});
        report.check("proposals", () -> assertThat(3).isEqualTo(4));

        assertThat(report.hasPassed()).isFalse();
        assertThat(report.markdown())
                .contains(
                        "different machines. | ticked",
                        "has proposed a block. | FAILED",
                        "admin key and TLS. | not run");
    }

    @Test
    void shouldFindMissingRepeatedAndChangedSales() {
        Sale lost = new Sale("sale-1-0", "issue", 20);
        Sale twice = new Sale("sale-1-1", "redeem", 2);
        Sale right = new Sale("sale-1-2", "issue", 22);
        Sale changed = new Sale(lost.key(), lost.kind(), lost.points() + 1);

        var comparison =
                Auditor.Comparison.of("ledger", List.of(lost, twice, right), List.of(changed, twice, twice, right));

        assertThat(comparison)
                .isEqualTo(new Auditor.Comparison("ledger", 3, List.of(lost), List.of(twice), List.of(changed)));
        assertThat(comparison.agrees()).isFalse();
        assertThat(Auditor.Comparison.of("ledger", List.of(), List.of()).agrees())
                .isFalse();
        assertThat(Auditor.Comparison.of("ledger", List.of(right), List.of(right))
                        .agrees())
                .isTrue();
    }

    @Test
    void shouldSeparateTheSalesThatShareATransaction() throws IOException {
        String shared = """
            {"operations":[
              {"kind":"issue","symbol":"POINT","amount":1,"quantity":"1","memo":"sale-1-3 shop:aa"},
              {"kind":"issue","symbol":"POINT","amount":2,"quantity":"2","memo":"sale-2-5 shop:bb"}]}""";
        Sale[] sales = {new Sale("sale-1-3", "issue", 1), new Sale("sale-2-5", "issue", 2)};

        assertThat(Auditor.sales(new ObjectMapper().readTree(shared))).containsExactlyInAnyOrder(sales);
        assertThat(Auditor.sales(JsonObject.parse(shared).list("operations", OperationDetails::new)))
                .containsExactlyInAnyOrder(sales);
    }

    @Test
    void shouldCountAPauseThatLastsToTheEndOfAStep() {
        Instant start = Instant.EPOCH;
        List<Instant> sales = List.of(start.plusSeconds(5), start.plusSeconds(1));

        assertThat(RehearsalReport.longestPause(start, sales, start.plusSeconds(6)))
                .isEqualTo(Duration.ofSeconds(4));
        assertThat(RehearsalReport.longestPause(start, sales, start.plusSeconds(60)))
                .isEqualTo(Duration.ofSeconds(55));
    }
}
