package dev.rensa.wallet.asset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Send;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.wallet.fixture.OutsideIssuer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperationPlannerTest {

    private static final long SECOND_DAY_MILLIS = 86_400_000;
    private static final PublicKey HOLDER = PublicKey.fromHex("11".repeat(32));
    private static final PublicKey FRIEND = PublicKey.fromHex("22".repeat(32));
    private static final AssetDefinition POINT = OutsideIssuer.definition(FRIEND, "POINT");

    @Test
    void shouldPackAndPlanWithinTheBytesOfASmallBlock() {
        List<AssetOperation> lines = Collections.nCopies(20, send(10, "a memo"));
        OperationPlanner planner = planner(1_000, 7, 60);

        List<OperationPlanner.Plan> plans = LinePacker.pack(POINT, lines, 0, 1_000).stream()
                .map(planner::plan)
                .toList();

        assertThat(plans).hasSize(4).allSatisfy(plan -> {
            assertThat(plan.obstacles()).isEmpty();
            assertThat(OperationBytes.of(plan.operations())).hasSizeLessThanOrEqualTo(1_000);
        });
    }

    @Test
    void shouldRefuseARequestThatNeedsMoreLotsThanATransactionHolds() {
        OperationList order = OperationList.of(Map.of(POINT.id(), POINT), List.of(send(101, "")), 0);

        assertThat(planner(Transaction.LARGEST_BYTES, 101, 1).plan(order).obstacles())
                .extracting(Obstacle::reason)
                .containsExactly(RejectionReason.SIZE_LIMIT);
    }

    @Test
    void shouldTellFromATransactionWhichLinesItPays() {
        List<AssetOperation> lines = List.of(send(6, ""), send(50, ""), send(1, ""), send(3, "other"));
        OperationList order =
                LinePacker.pack(POINT, lines, 0, Transaction.LARGEST_BYTES).getFirst();

        OperationPlanner.Plan plan = planner(Transaction.LARGEST_BYTES, 3, 4).plan(order);

        assertThat(plan.obstacles()).extracting(Obstacle::index).containsExactly(1, 2);
        assertThat(order.partsIn(plan.operations())).extracting(List::size).containsExactly(2, 0, 0, 2);
        assertThat(order.isPaidBy(plan.operations())).isTrue();
        assertThat(order.isPaidBy(List.of())).isFalse();
        assertThat(order.isPaidBy(List.of(send(7, "")))).isFalse();
    }

    @Test
    void shouldPayFromALargeLotBehindManyTinyOnes() {
        OperationList order = OperationList.of(Map.of(POINT.id(), POINT), List.of(send(500, "")), 0);

        OperationPlanner.Plan plan = planner(Transaction.LARGEST_BYTES, 151, day -> day < 150 ? 1 : 1_000)
                .plan(order);

        assertThat(plan.operations())
                .hasSize(100)
                .last()
                .isEqualTo(new Send(POINT.id(), FRIEND, new Day(150), 401, ""));
        assertThat(order.isPaidBy(plan.operations())).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, Transaction.LARGEST_BYTES})
    void shouldKeepRoomForEachLineOfAPayout(int maxBytes) {
        OperationPlanner planner = planner(maxBytes, 151, day -> day < 150 ? 1 : 10_000);

        for (OperationList order : LinePacker.pack(POINT, Collections.nCopies(60, send(70, "")), 0, maxBytes)) {
            OperationPlanner.Plan plan = planner.plan(order);

            assertThat(plan.obstacles()).isEmpty();
            assertThat(order.partsIn(plan.operations())).noneMatch(List::isEmpty);
            assertThat(order.isPaidBy(plan.operations())).isTrue();
        }
    }

    @Test
    void shouldClearOnlyLotsOfTheAssetsThatARequestNames() {
        AssetId junk = OutsideIssuer.definition(FRIEND, "JUNK").id();
        List<LotKey> expired = Stream.concat(Collections.nCopies(20, junk).stream(), Stream.of(POINT.id()))
                .map(asset -> new LotKey(HOLDER, asset, new Day(0)))
                .toList();
        OperationList order = OperationList.of(Map.of(POINT.id(), POINT), List.of(send(1, "")), 0);

        assertThat(planner(Transaction.LARGEST_BYTES, 2, _ -> 5, expired, SECOND_DAY_MILLIS)
                        .plan(order)
                        .operations())
                .containsExactly(
                        new Send(POINT.id(), FRIEND, new Day(1), 1, ""),
                        new AssetOperation.Clear(POINT.id(), HOLDER, new Day(0), ""));
    }

    private static AssetOperation send(long amount, String memo) {
        return new Send(POINT.id(), FRIEND, Day.NEVER, amount, memo);
    }

    private static OperationPlanner planner(int maxBytes, int lotCount, long each) {
        return planner(maxBytes, lotCount, _ -> each);
    }

    private static OperationPlanner planner(int maxBytes, int lotCount, IntToLongFunction amounts) {
        return planner(maxBytes, lotCount, amounts, List.of(), 0);
    }

    private static OperationPlanner planner(
            int maxBytes, int lotCount, IntToLongFunction amounts, List<LotKey> expired, long timeMillis) {
        NavigableMap<LotKey, Long> lots = new TreeMap<>();
        IntStream.range(0, lotCount)
                .forEach(day -> lots.put(new LotKey(HOLDER, POINT.id(), new Day(day)), amounts.applyAsLong(day)));
        return new OperationPlanner(
                new PlanningState(
                        HOLDER,
                        0,
                        timeMillis,
                        true,
                        "RNS",
                        maxBytes,
                        Map.of(POINT.id(), AssetState.of(POINT)),
                        Map.of(),
                        lots,
                        Map.of(),
                        Map.of(),
                        expired),
                new OpenOperations());
    }
}
