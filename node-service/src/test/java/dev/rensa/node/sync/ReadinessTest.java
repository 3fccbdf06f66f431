package dev.rensa.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.work.CompactTarget;
import dev.rensa.protocol.work.Work;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTest {

    private static final CompactTarget TARGET = CompactTarget.fromHex("1f00ffff");
    private static final int OWN_BLOCKS = 1_000;

    private Readiness readiness = new Readiness(5_000);

    private long nowMillis = 1_000_000;
    private long firstMissing = OWN_BLOCKS + 1;

    @ParameterizedTest
    @CsvSource({"5000, 20", "100, 50", "10, 500", "1, 500"})
    void shouldStayReadyWhileBlocksOfTheMomentAreOnTheirWay(long spacingMillis, int blocks) {
        readiness = new Readiness(spacingMillis);

        assertThat(update(OWN_BLOCKS + blocks)).isTrue();
        assertThat(update(OWN_BLOCKS + blocks + 1)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"21, 5000, true", "21, 5001, false", "20, 60000, true"})
    void shouldMeasureTheLagByTheTimesOfBlocksOnANetworkBelowItsPace(int blocks, long millis, boolean isReady) {
        assertThat(new Readiness(100).update(head(), best(OWN_BLOCKS + blocks, millis), firstMissing, nowMillis))
                .isEqualTo(isReady);
    }

    @ParameterizedTest
    @CsvSource({"5000, 2", "100, 10", "10, 100"})
    void shouldBecomeReadyOnlyCloseToTheBestPeer(long spacingMillis, int blocks) {
        readiness = new Readiness(spacingMillis);
        update(2 * OWN_BLOCKS);

        assertThat(update(OWN_BLOCKS + blocks + 1)).isFalse();
        assertThat(update(OWN_BLOCKS + blocks)).isTrue();
    }

    @Test
    void shouldBeReadyAheadOfAllPeers() {
        assertThat(readiness.update(head(), best(0, 0), 0, 0)).isTrue();
    }

    @Test
    void shouldContinueWithoutBodiesThatDoNotComeForAMinute() {
        update(OWN_BLOCKS);
        nowMillis += 10 * Readiness.STALL_MILLIS;
        assertThat(update(2 * OWN_BLOCKS)).as("it has only now heard of them").isFalse();

        nowMillis += Readiness.STALL_MILLIS - 1;
        assertThat(update(2 * OWN_BLOCKS)).isFalse();
        nowMillis++;
        assertThat(update(2 * OWN_BLOCKS)).isTrue();
        assertThat(readiness.isWithheld()).isTrue();
    }

    @Test
    void shouldWaitAgainWhenMissingBodiesComeAfterAll() {
        update(2 * OWN_BLOCKS);
        nowMillis += Readiness.STALL_MILLIS;
        assertThat(update(2 * OWN_BLOCKS)).isTrue();
        assertThat(readiness.update(head(OWN_BLOCKS + 1), best(2 * OWN_BLOCKS, 0), firstMissing, nowMillis))
                .as("a block of its own is no sign of them")
                .isTrue();

        firstMissing++;

        assertThat(update(2 * OWN_BLOCKS)).isFalse();
        assertThat(readiness.isWithheld()).isFalse();
        nowMillis += Readiness.STALL_MILLIS - 1;
        assertThat(update(2 * OWN_BLOCKS)).isFalse();
    }

    @Test
    void shouldNotReportArrivingBodiesAsWithheld() {
        update(2 * OWN_BLOCKS);
        for (int i = 0; i < 10; i++) {
            nowMillis += Readiness.STALL_MILLIS - 1;
            firstMissing++;
            assertThat(update(2 * OWN_BLOCKS)).isFalse();
        }
    }

    private boolean update(int bestBlocks) {
        return readiness.update(head(), best(bestBlocks, 0), firstMissing, nowMillis);
    }

    private static ChainHead best(int blocks, long timeMillis) {
        BlockHeader header =
                new BlockHeader(blocks, BlockHash.ZERO, Hash.ZERO, Hash.ZERO, timeMillis, TARGET, PublicKey.ZERO, 0);
        return new ChainHead(header.hash(), header, workOf(blocks));
    }

    private static ChainHead head() {
        return head(OWN_BLOCKS);
    }

    private static ChainHead head(int height) {
        BlockHeader header =
                new BlockHeader(height, BlockHash.ZERO, Hash.ZERO, Hash.ZERO, 0, TARGET, PublicKey.ZERO, 0);
        return new ChainHead(header.hash(), header, workOf(OWN_BLOCKS));
    }

    private static Work workOf(int blocks) {
        return new Work(Work.ofTarget(TARGET).value().multiply(BigInteger.valueOf(blocks)));
    }
}
