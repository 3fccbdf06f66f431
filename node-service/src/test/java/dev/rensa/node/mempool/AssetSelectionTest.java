package dev.rensa.node.mempool;

import static dev.rensa.node.mempool.PointsPool.CAFE;
import static dev.rensa.node.mempool.PointsPool.HANAKO;
import static dev.rensa.node.mempool.PointsPool.TARO;
import static dev.rensa.node.mempool.PointsPool.certify;
import static dev.rensa.node.mempool.PointsPool.freeze;
import static dev.rensa.node.mempool.PointsPool.hundred;
import static dev.rensa.node.mempool.PointsPool.issue;
import static dev.rensa.node.mempool.PointsPool.redeem;
import static dev.rensa.node.mempool.PointsPool.signed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.node.mempool.RecordingListener.Eviction;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How transactions of version 2 leave the mempool: in a block, or because they have become invalid. */
class AssetSelectionTest {

    private final PointsPool pool = new PointsPool();

    @Test
    void shouldDropWhatABlockMadeInvalidAndLetLaterNoncesWait() {
        Transaction payment = pool.pending(pool.free(HANAKO, 0, certify(), redeem(1)));
        Transaction later = pool.pending(pool.free(HANAKO, 1, certify()));

        pool.mine(pool.free(CAFE, 1, freeze(HANAKO)));

        assertThat(pool.listener.evicted).containsExactly(new Eviction(payment, RejectionReason.ACCOUNT_FROZEN));
        assertThat(pool.mempool.fate(payment.id()).orElseThrow().cause().operation())
                .isEqualTo(1);
        assertThat(pool.mempool.view().pending()).isZero();
        Transaction empty = pool.pending(pool.free(HANAKO, 0));
        assertThat(pool.select()).containsExactly(empty, later);
    }

    @Test
    void shouldDropWhatTimeMadeInvalidWithoutABlock() {
        Transaction lapsing = pool.pending(pool.free(HANAKO, 0, redeem(1)));
        Transaction queued = signed(pool.body(TARO, 3).withValidUntilMillis(pool.timeMillis));
        pool.admit(queued);
        pool.mempool.tick(0);
        assertThat(pool.listener.evicted).isEmpty();

        pool.timeMillis += PointsPool.DAY_MILLIS;
        pool.mempool.tick(0);

        assertThat(pool.listener.evicted)
                .containsExactly(
                        new Eviction(queued, RejectionReason.EXPIRED),
                        new Eviction(lapsing, RejectionReason.LAST_DAY_PASSED));
    }

    @Test
    void shouldLeaveALeaderNoWorkAfterADraftWithOnlyFailures() {
        Transaction behindAGap = pool.free(HANAKO, 1, redeem(501));
        assertThat(pool.admit(behindAGap)).isEqualTo(new Admission.Queued(0));
        Transaction first = pool.pending(pool.free(HANAKO, 0));
        pool.pending(signed(pool.body(TARO, 0).withValidUntilMillis(pool.timeMillis)));
        pool.timeMillis++;

        assertThat(pool.select()).containsExactly(first);

        assertThat(pool.mempool.view().pending()).isEqualTo(1);
        assertThat(pool.listener.evicted)
                .extracting(Eviction::reason)
                .containsExactlyInAnyOrder(RejectionReason.INSUFFICIENT_LOT, RejectionReason.EXPIRED);
    }

    @Test
    void shouldKeepWhatFailsOnlyBesideAnotherSendersDraft() {
        Transaction freeze = pool.pending(pool.free(CAFE, 1, freeze(HANAKO)));
        Transaction payment = pool.pending(pool.free(HANAKO, 0, redeem(1)));

        assertThat(pool.select()).containsExactly(freeze);

        assertThat(pool.mempool.contains(payment.id())).isTrue();
    }

    @Test
    void shouldContinueTheRecheckWithTheNextSender() {
        for (int nonce = 1; nonce <= 10; nonce++) {
            pool.pending(pool.free(CAFE, nonce, hundred(certify())));
        }
        Transaction lapsing = pool.pending(pool.free(HANAKO, 0, redeem(1)));
        pool.timeMillis += PointsPool.DAY_MILLIS;

        pool.mempool.tick(0);
        assertThat(pool.mempool.contains(lapsing.id())).isTrue();
        pool.mempool.tick(0);
        assertThat(pool.mempool.contains(lapsing.id())).isFalse();
    }

    @Test
    void shouldTakeTurnsByBytesAmongEqualFees() {
        Transaction payout1 = pool.pending(pool.free(CAFE, 1, hundred(issue(TARO, 1))));
        Transaction payout2 = pool.pending(pool.free(CAFE, 2, hundred(issue(TARO, 1))));
        Transaction first = pool.pending(pool.free(HANAKO, 0, redeem(1)));
        Transaction second = pool.pending(pool.free(HANAKO, 1, redeem(1)));
        pool.chain.fund(TARO, 100);
        Transaction paying = pool.pending(Offers.from(pool.chain, TARO).build());

        assertThat(pool.select()).containsExactly(paying, payout1, first, second, payout2);
    }

    @Test
    void shouldTakeTurnsAcrossBlocks() {
        Transaction first = pool.pending(pool.free(TARO, 0));
        pool.pending(pool.free(TARO, 1));
        Transaction other = pool.pending(pool.free(HANAKO, 0));
        assertThat(pool.mempool.select(first.size())).containsExactly(first);

        pool.mine(first);

        assertThat(pool.mempool.select(first.size())).containsExactly(other);
    }

    @Test
    void shouldLimitTheWorkOfABlock() {
        for (int nonce = 0; nonce < 40; nonce++) {
            pool.pending(pool.free(TARO, nonce, hundred(certify())));
        }
        Transaction payment = pool.pending(pool.free(HANAKO, 0, redeem(1)));

        assertThat(pool.select()).hasSize(24 + 1).contains(payment);
    }

    @Test
    void shouldKeepTheWorkOfABlockForTransactionsThatSucceed() {
        List<PublicKey> holders = pool.holders(30);
        Transaction honest = pool.pending(pool.free(HANAKO, 0, hundred(certify())));
        Transaction probe = pool.free(TARO, 0, PointsPool.failingAt(99));
        for (int spent = 0; spent < Projections.OFFERS_PER_ROUND; spent += Workload.of(probe)) {
            pool.mempool.tryOut(probe);
        }
        for (PublicKey holder : holders) {
            pool.pending(signed(pool.body(holder, 0, PointsPool.failingAt(99)).withFee(Amount.ofMon(1_000))));
        }

        assertThat(pool.select()).containsExactly(honest);
        assertThat(pool.listener.evicted).as("failures within the allowance").hasSize(13);
    }

    @Test
    void shouldKeepABlockWithinTheLimitOfAssets() {
        pool.chain.fund(CAFE, Amount.ofCoins(5_000).mon());
        for (int nonce = 1; nonce <= 42; nonce++) {
            AssetOperation[] definitions = new AssetOperation[nonce == 41 ? 96 : nonce == 42 ? 1 : 100];
            String prefix = "A" + nonce + "X";
            Arrays.setAll(definitions, i -> new AssetOperation.Define(PointsPool.definition(prefix + i), ""));
            pool.pending(signed(pool.body(CAFE, nonce, definitions).withFee(Amount.ofCoins(100))));
        }

        assertThat(pool.select()).hasSize(41);
    }

    @Test
    void shouldKeepTheOrderOfRules1WhileOnlyCoinPaymentsWait() {
        pool.chain.fund(TARO, 1_000);
        Transaction first = pool.pending(Offers.from(pool.chain, CAFE).nonce(1).build());
        Transaction second = pool.pending(Offers.from(pool.chain, CAFE).nonce(2).build());
        Transaction other = pool.pending(Offers.from(pool.chain, TARO).build());

        assertThat(pool.select()).containsExactly(first, second, other);
    }

    @Test
    void shouldEndAPageAtTheLimitOfOperations() {
        for (int nonce = 1; nonce <= 101; nonce++) {
            pool.pending(pool.free(CAFE, nonce, hundred(issue(TARO, 1))));
        }

        PoolPage page = pool.mempool.page(
                new PageQuery(PageQuery.Order.FEE, Optional.empty(), Optional.empty(), Optional.empty(), 1_000));

        assertThat(page.transactions()).hasSize(100);
        assertThat(page.next()).isPresent();
    }
}
