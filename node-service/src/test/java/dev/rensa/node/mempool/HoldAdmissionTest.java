package dev.rensa.node.mempool;

import static dev.rensa.node.mempool.PointsPool.CAFE;
import static dev.rensa.node.mempool.PointsPool.HANAKO;
import static dev.rensa.node.mempool.PointsPool.TARO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.HoldOperation.Place;
import dev.rensa.protocol.transaction.HoldOperation.Release;
import dev.rensa.protocol.transaction.HoldOperation.Take;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Holds in the mempool: coins that they reserve, and operations that race for one hold. */
class HoldAdmissionTest {

    private static final Leg POINTS = new Leg(PointsPool.POINT.id(), PointsPool.TODAY, 100);

    private final PointsPool pool = new PointsPool();
    private final long deadline = pool.timeMillis + 1_000;

    @BeforeEach
    void fund() {
        pool.rules = RulesVersion.HOLDS;
        pool.chain.fund(HANAKO, 1_000);
    }

    @Test
    void shouldReserveTheCoinsOfPendingHoldsAndPrices() {
        HoldTerms offer = open(TARO, HANAKO, POINTS, Leg.ofCoins(300));

        pool.pending(pool.free(HANAKO, 0, new Place(terms(HANAKO, TARO, Leg.ofCoins(600), Leg.NONE))));
        pool.pending(pool.free(HANAKO, 1, new Take(offer, 100)));

        assertThat(pool.mempool.sender(HANAKO).orElseThrow().pendingBalance()).isEqualTo(Amount.ofMon(100));
        assertThat(refusal(pool.free(HANAKO, 2, new Place(terms(HANAKO, TARO, Leg.ofCoins(101), Leg.NONE)))))
                .isEqualTo(RejectionReason.INSUFFICIENT_FUNDS);
    }

    @Test
    void shouldSpendTakenCoinsOnlyAfterTheirBlock() {
        Transaction take =
                pool.pending(pool.free(TARO, 0, new Take(open(HANAKO, TARO, Leg.ofCoins(900), Leg.NONE), 800)));
        Transaction onward = pool.free(TARO, 1, new Place(terms(TARO, CAFE, Leg.ofCoins(800), Leg.NONE)));
        assertThat(refusal(onward)).isEqualTo(RejectionReason.INSUFFICIENT_FUNDS);

        pool.mine(take);

        pool.pending(onward);
    }

    @Test
    void shouldSeeCoinsThatAnotherSendersReleaseReturnsToAWaitingPayer() {
        HoldTerms hold = open(HANAKO, TARO, Leg.ofCoins(900), Leg.NONE);
        pool.pending(pool.free(HANAKO, 1));

        pool.mine(pool.free(TARO, 0, new Release(hold)));

        assertThat(pool.mempool.sender(HANAKO).orElseThrow().pendingBalance()).isEqualTo(Amount.ofMon(1_000));
    }

    @Test
    void shouldSelectOnlyOneOfARacingTakeAndReleaseAndThenDropTheOther() {
        HoldTerms offer = open(TARO, HANAKO, POINTS, Leg.ofCoins(300));
        Transaction take = pool.pending(pool.free(HANAKO, 0, new Take(offer, 100)));
        Transaction release = pool.pending(pool.free(CAFE, 1, PointsPool.freeze(TARO), new Release(offer)));

        List<Transaction> block = pool.select();
        assertThat(block).containsExactly(take);
        pool.mine(take);

        assertThat(reasonOfDeparture(release)).isEqualTo(RejectionReason.UNKNOWN_HOLD);
    }

    @Test
    void shouldDropATakeWhoseDeadlinePassesAndFreeItsPrice() {
        HoldTerms offer = open(TARO, HANAKO, POINTS, Leg.ofCoins(1_000));
        Transaction take = pool.pending(pool.free(HANAKO, 0, new Take(offer, 100)));
        Transaction release = pool.free(TARO, 1, new Release(offer));
        pool.timeMillis = deadline;
        assertThat(refusal(release)).isEqualTo(RejectionReason.HOLD_NOT_LATE);
        assertThat(pool.select()).containsExactly(take);

        pool.timeMillis++;
        pool.pending(release);

        assertThat(pool.select()).containsExactly(release);
        assertThat(reasonOfDeparture(take)).isEqualTo(RejectionReason.DEADLINE_PASSED);
        assertThat(pool.mempool.sender(HANAKO)).isEmpty();
    }

    @Test
    void shouldRefuseHoldsBeforeVersion4EvenBehindAGap() {
        Transaction queued = pool.free(HANAKO, 5, new Place(terms(HANAKO, TARO, POINTS, Leg.NONE)));

        for (pool.rules = RulesVersion.COIN; pool.rules < RulesVersion.HOLDS; pool.rules++) {
            assertThat(refusal(queued)).isEqualTo(RejectionReason.UNKNOWN_VERSION);
        }

        assertThat(pool.admit(queued)).isInstanceOf(Admission.Queued.class);
    }

    @Test
    void shouldAddUpNoCoinsThatTheSenderLacks() {
        Leg most = Leg.ofCoins(Long.MAX_VALUE);
        pool.pending(pool.free(HANAKO, 0, new Place(terms(HANAKO, TARO, Leg.ofCoins(1), Leg.NONE))));
        HoldTerms invented = terms(TARO, HANAKO, most, Leg.NONE);

        assertThat(refusal(pool.free(HANAKO, 1, new Place(terms(HANAKO, TARO, most, Leg.NONE)))))
                .isEqualTo(RejectionReason.INSUFFICIENT_FUNDS);
        assertThat(refusal(pool.free(HANAKO, 1, new Release(invented), new Release(invented))))
                .isEqualTo(RejectionReason.UNKNOWN_HOLD);
    }

    private HoldTerms open(PublicKey payer, PublicKey payee, Leg held, Leg price) {
        HoldTerms terms = terms(payer, payee, held, price);
        pool.mine(pool.free(payer, 0, new Place(terms)));
        return terms;
    }

    private HoldTerms terms(PublicKey payer, PublicKey payee, Leg held, Leg price) {
        return new HoldTerms(payer, payee, held, price, deadline, 0, "");
    }

    private RejectionReason refusal(Transaction transaction) {
        Admission admission = pool.admit(transaction);
        assertThat(admission).isInstanceOf(Admission.Refused.class);
        return ((Admission.Refused) admission).rejection().reason();
    }

    private RejectionReason reasonOfDeparture(Transaction transaction) {
        return pool.mempool.fate(transaction.id()).orElseThrow().cause().reason();
    }
}
