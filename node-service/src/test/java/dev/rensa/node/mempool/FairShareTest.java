package dev.rensa.node.mempool;

import static dev.rensa.node.mempool.PointsPool.HANAKO;
import static dev.rensa.node.mempool.PointsPool.TARO;
import static dev.rensa.node.mempool.PointsPool.redeem;
import static dev.rensa.node.mempool.PointsPool.signed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What members who flood the mempool leave to a customer without coins. */
public class FairShareTest {

    private static final long MAX_BYTES = 1 << 20;
    private static final int BLOCK_BYTES = 64 << 10;
    private static final long FEE = 1_000;

    /** What a flood consists of. */
    enum Kind {
        COINS,
        ASSETS
    }

    private final PointsPool pool = new PointsPool(new MempoolLimits(MAX_BYTES, 20_000, 20_000, 1_000), BLOCK_BYTES);

    @ParameterizedTest
    @EnumSource(Kind.class)
    void shouldGiveQueuedTransactionsASmallShare(Kind kind) {
        List<PublicKey> members = members(4);

        assertThat(flood(kind, members.getFirst(), 1)).isEqualTo(RejectionReason.SENDER_LIMIT);
        assertThat(pool.mempool.view().bytes()).isBetween(MAX_BYTES / 17, MAX_BYTES / 16);

        members.subList(1, 4).forEach(member -> flood(kind, member, 1));
        assertThat(pool.mempool.view().bytes()).isBetween(MAX_BYTES / 9, MAX_BYTES / 8);
        assertThat(pool.admit(pool.free(HANAKO, 1, redeem(1)))).isEqualTo(new Admission.Queued(0));
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void shouldEvictEveryQueuedTransactionBeforeAPendingOneIsRefused(Kind kind) {
        List<PublicKey> members = members(3);
        Transaction payment = pool.pending(pool.free(HANAKO, 0, redeem(1)));
        flood(kind, members.get(0), 1);

        flood(kind, members.get(1), 0);
        int pending = pool.mempool.view().pending();
        flood(kind, members.get(2), 1);

        assertThat(pool.mempool.view().queued()).isZero();
        assertThat(pool.mempool.view().pending()).isEqualTo(pending);
        assertThat(pool.mempool.contains(payment.id())).isTrue();
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void shouldShareMempoolAndBlockAmongPayingSendersAndThoseWithoutCoins(Kind kind) {
        List<PublicKey> members = members(8);
        Transaction before = pool.pending(
                Offers.from(pool.chain, PointsPool.CAFE).nonce(9).fee(0).build());

        members.forEach(member -> assertThat(flood(kind, member, 0)).isEqualTo(RejectionReason.MEMPOOL_FULL));

        assertThat(pool.mempool.view().minimumFee()).isEqualTo(Amount.ZERO);
        assertThat(pool.select()).contains(before);
        for (int nonce = 0; nonce < 50; nonce++) {
            pool.pending(pool.free(TARO, nonce, redeem(1)));
        }
        assertThat(pool.select()).contains(before, pool.free(TARO, 0, redeem(1)));
    }

    @Test
    void shouldShareTheWorkOfABlock() {
        PointsPool roomy = new PointsPool();
        roomy.chain.fund(TARO, 100 * FEE);
        for (int nonce = 0; nonce < 40; nonce++) {
            roomy.pending(signed(roomy.body(TARO, nonce, PointsPool.hundred(PointsPool.certify()))
                    .withFee(Amount.ofMon(FEE))));
        }
        Transaction equallyCostly = roomy.pending(roomy.free(HANAKO, 0, PointsPool.hundred(PointsPool.certify())));

        assertThat(roomy.select()).contains(equallyCostly);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void shouldCutAFloodDownWhenItsFirstNonceLeaves(Kind kind) {
        PublicKey member = members(1).getFirst();
        pool.pending(signed(pool.body(member, 0).withValidUntilMillis(pool.timeMillis)));
        flood(kind, member, 1);

        pool.timeMillis++;
        pool.mempool.tick(0);

        assertThat(pool.mempool.view().bytes()).isBetween(MAX_BYTES / 17, MAX_BYTES / 16);
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void shouldLetOneBalanceBackEachQueuedFeeOnlyOnce(Kind kind) {
        pool.chain.fund(TARO, 3 * FEE + 1);

        assertThat(flood(kind, TARO, 1)).isEqualTo(RejectionReason.INSUFFICIENT_FUNDS);

        assertThat(pool.mempool.view().queued()).isEqualTo(3);
        pool.pending(paying(kind, TARO, 0));
    }

    private List<PublicKey> members(int count) {
        List<PublicKey> members = pool.holders(count);
        members.forEach(member -> pool.chain.fund(member, Amount.ofCoins(1).mon()));
        return members;
    }

    /** Offers consecutive nonces until one is refused. */
    private RejectionReason flood(Kind kind, PublicKey member, long firstNonce) {
        for (long nonce = firstNonce; ; nonce++) {
            if (pool.admit(paying(kind, member, nonce)) instanceof Admission.Refused(var rejection)) {
                return rejection.reason();
            }
        }
    }

    private Transaction paying(Kind kind, PublicKey member, long nonce) {
        return switch (kind) {
            case COINS ->
                Offers.from(pool.chain, member)
                        .nonce(nonce)
                        .fee(FEE)
                        .memo("x".repeat(200))
                        .build();
            case ASSETS ->
                signed(pool.body(
                                member,
                                nonce,
                                PointsPool.send(member, 1),
                                PointsPool.send(member, 1),
                                PointsPool.send(member, 1))
                        .withFee(Amount.ofMon(FEE)));
        };
    }
}
