package dev.rensa.node.mempool;

import static dev.rensa.node.mempool.PointsPool.CAFE;
import static dev.rensa.node.mempool.PointsPool.HANAKO;
import static dev.rensa.node.mempool.PointsPool.TARO;
import static dev.rensa.node.mempool.PointsPool.certify;
import static dev.rensa.node.mempool.PointsPool.hundred;
import static dev.rensa.node.mempool.PointsPool.issue;
import static dev.rensa.node.mempool.PointsPool.redeem;
import static dev.rensa.node.mempool.PointsPool.send;
import static dev.rensa.node.mempool.PointsPool.signed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Define;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which transactions of version 2 enter the mempool. */
class AssetAdmissionTest {

    private PointsPool pool = new PointsPool();

    @Test
    void shouldAcceptTransactionsThatDependOnTheSendersEarlierOnes() {
        AssetDefinition bonus = PointsPool.definition("BONUS");

        List<Transaction> all = List.of(
                pool.pending(signed(pool.body(CAFE, 1, new Define(bonus, "")).withFee(Amount.ofCoins(1)))),
                pool.pending(pool.free(CAFE, 2, new Issue(bonus.id(), HANAKO, Day.NEVER, 5, ""), issue(CAFE, 7))),
                pool.pending(Offers.from(pool.chain, CAFE).nonce(3).build()),
                pool.pending(pool.free(CAFE, 4, send(TARO, 7))));

        assertThat(pool.select()).isEqualTo(all);
    }

    @Test
    void shouldRefuseWhatTheEarlierOnesHaveSpentAndNameTheOperation() {
        pool.pending(pool.free(HANAKO, 0, redeem(300)));
        Transaction tooMuch = pool.free(HANAKO, 1, redeem(200), redeem(1));

        Rejection rejection = refusal(tooMuch);

        assertThat(rejection.reason()).isEqualTo(RejectionReason.INSUFFICIENT_LOT);
        assertThat(rejection.operation()).isEqualTo(1);
        assertThat(pool.mempool.tryOut(tooMuch).admission()).isEqualTo(new Admission.Refused(rejection));
    }

    @Test
    void shouldKeepNoEffectOfADryRunOrOfAReplacedTransaction() {
        pool.pending(pool.free(CAFE, 1, issue(CAFE, 10)));
        pool.mempool.tryOut(pool.free(CAFE, 2, issue(CAFE, 99)));
        assertThat(refusal(pool.free(CAFE, 2, redeem(11))).reason()).isEqualTo(RejectionReason.INSUFFICIENT_LOT);
        pool.pending(pool.free(CAFE, 2, issue(CAFE, 5)));
        pool.mempool.tryOut(pool.free(CAFE, 3));

        pool.pending(Offers.from(pool.chain, CAFE).nonce(2).build());

        assertThat(refusal(pool.free(CAFE, 3, redeem(15))).reason()).isEqualTo(RejectionReason.INSUFFICIENT_LOT);
    }

    @Test
    void shouldCheckAWholePayoutAndReadEachEntryOnce() {
        long before = pool.chain.reads();
        for (int nonce = 1; nonce <= 100; nonce++) {
            AssetOperation[] lines = new AssetOperation[100];
            String prefix = nonce + "/";
            Arrays.setAll(lines, line -> issue(Offers.key(prefix + line), 1));
            pool.pending(pool.free(CAFE, nonce, lines));
        }

        // A line reads only the recipient's standing. Its lot and mark cannot make it fail.
        assertThat(pool.chain.reads() - before).isLessThan(2 * 10_000);
        assertThat(refusal(pool.free(CAFE, 101, issue(TARO, PointsPool.CAP - 11_000 + 1)))
                        .reason())
                .isEqualTo(RejectionReason.CAP_EXCEEDED);
        assertThat(pool.select()).hasSize(100);
    }

    @Test
    void shouldAcceptUncheckedWhatExceedsTheBudgetButNotPromiseItInADryRun() {
        Transaction failing = pool.free(HANAKO, 0, PointsPool.failingAt(99));
        for (int spent = 0; spent < Projections.OFFERS_PER_ROUND; spent += Workload.of(failing)) {
            pool.mempool.tryOut(failing);
        }

        assertThat(pool.mempool.tryOut(failing).admission())
                .isInstanceOfSatisfying(
                        Admission.Refused.class,
                        it -> assertThat(it.rejection().reason()).isEqualTo(RejectionReason.NOT_READY));
        assertThat(refusal(pool.free(TARO, 0, redeem(501))).reason()).isEqualTo(RejectionReason.INSUFFICIENT_LOT);
        pool.pending(failing);
        pool.mempool.tick(0);
        assertThat(pool.mempool.contains(failing.id())).isFalse();
        assertThat(refusal(failing).reason()).isEqualTo(RejectionReason.INSUFFICIENT_LOT);
    }

    @Test
    void shouldRefuseBeforeTheSignatureWhatNoBlockCanContain() {
        pool = new PointsPool(MempoolLimits.DEFAULT, 1_000);

        assertThat(precheck(pool.free(Offers.key("stranger"), 5))).contains(RejectionReason.UNKNOWN_SENDER);
        assertThat(precheck(pool.free(HANAKO, 0, hundred(redeem(1))))).contains(RejectionReason.SIZE_LIMIT);
        assertThat(precheck(signed(pool.body(HANAKO, 0).withFee(Amount.ofMon(1)))))
                .contains(RejectionReason.INSUFFICIENT_FUNDS);
        assertThat(precheck(signed(pool.body(HANAKO, 0).withValidUntilMillis(pool.timeMillis - 1))))
                .contains(RejectionReason.EXPIRED);
        assertThat(precheck(signed(pool.body(HANAKO, 0).withValidUntilMillis(pool.timeMillis))))
                .isEmpty();
        pool.rules = RulesVersion.COIN;
        assertThat(precheck(pool.free(HANAKO, 0))).contains(RejectionReason.UNKNOWN_VERSION);
    }

    @Test
    void shouldKeepNoOperationOfLaterRulesNotEvenBehindAGap() {
        AssetOperation appoint = new AssetOperation.Appoint(PointsPool.POINT.id(), HANAKO, "");
        Transaction queued = pool.free(CAFE, 5, PointsPool.issue(HANAKO, 1), appoint);

        assertThat(refusal(queued).reason()).isEqualTo(RejectionReason.UNKNOWN_VERSION);
        assertThat(refusal(queued).operation()).isEqualTo(1);
        assertThat(refusal(queued).detail()).contains("needs rules 3", "validators arm");

        pool.rules = RulesVersion.REFUNDS;
        assertThat(pool.admit(queued)).isInstanceOf(Admission.Queued.class);
        pool.pending(pool.free(CAFE, 1, appoint));
    }

    @Test
    void shouldLetAnEmptyTransactionReplaceForFreeOnlyOnce() {
        Transaction payment = pool.pending(pool.free(HANAKO, 0, redeem(1)));
        assertThat(refusal(pool.free(HANAKO, 0, redeem(2))).reason())
                .isEqualTo(RejectionReason.REPLACEMENT_FEE_TOO_LOW);

        Transaction empty = pool.pending(pool.free(HANAKO, 0));

        assertThat(refusal(payment).reason()).isEqualTo(RejectionReason.REPLACEMENT_FEE_TOO_LOW);
        assertThat(refusal(signed(pool.body(HANAKO, 0).withValidUntilMillis(Long.MAX_VALUE)))
                        .reason())
                .isEqualTo(RejectionReason.REPLACEMENT_FEE_TOO_LOW);
        assertThat(pool.select()).containsExactly(empty);
    }

    @Test
    void shouldAcceptALowerFeeOnlyInPlaceOfATransactionThatFails() {
        pool.pending(signed(pool.body(CAFE, 1, issue(TARO, 1)).withFee(Amount.ofMon(9))));
        assertThat(refusal(pool.free(CAFE, 1)).reason()).isEqualTo(RejectionReason.REPLACEMENT_FEE_TOO_LOW);

        pool.timeMillis += PointsPool.DAY_MILLIS;

        pool.pending(pool.free(CAFE, 1, certify()));
    }

    @Test
    void shouldShareHalfOfTheMempoolBetweenFreeSenders() {
        int size = pool.free(TARO, 0).size();
        pool = new PointsPool(new MempoolLimits(20L * size, 100, 100, 1_000), 4 << 20);
        for (int nonce = 0; nonce < 10; nonce++) {
            pool.pending(pool.free(TARO, nonce));
        }
        assertThat(refusal(pool.free(TARO, 10)).reason()).isEqualTo(RejectionReason.MEMPOOL_FULL);
        pool.pending(signed(pool.body(CAFE, 1).withFee(Amount.ofMon(1))));
        for (int nonce = 0; nonce < 5; nonce++) {
            pool.pending(pool.free(HANAKO, nonce));
        }

        assertThat(refusal(pool.free(HANAKO, 5)).reason()).isEqualTo(RejectionReason.MEMPOOL_FULL);
        assertThat(pool.listener.evicted)
                .extracting(it -> it.transaction().nonce())
                .containsExactly(9L, 8L, 7L, 6L, 5L);
    }

    @Test
    void shouldEvictQueuedFreeTransactionsForAPendingOneAndNeverTheReverse() {
        int size = pool.free(TARO, 0).size();
        pool = new PointsPool(new MempoolLimits(20L * size, 100, 100, 1_000), 4 << 20);
        List<PublicKey> holders = pool.holders(11);
        // Nonce 1 is pending at first, and queued once nonce 0 has expired.
        pool.pending(signed(pool.body(holders.getFirst(), 0).withValidUntilMillis(pool.timeMillis)));
        Transaction demoted = pool.pending(pool.free(holders.getFirst(), 1));
        pool.timeMillis++;
        pool.mempool.tick(0);
        holders.subList(1, 10).forEach(holder -> pool.admit(pool.free(holder, 1)));

        for (int nonce = 0; nonce < 10; nonce++) {
            pool.pending(pool.free(HANAKO, nonce));
        }

        assertThat(pool.mempool.contains(demoted.id())).isFalse();
        assertThat(refusal(pool.free(holders.getLast(), 1)).reason()).isEqualTo(RejectionReason.MEMPOOL_FULL);
        assertThat(pool.mempool.view().pending()).isEqualTo(10);
    }

    @Test
    void shouldChargeOnlyTheOperationsThatRan() {
        Transaction failing = pool.free(HANAKO, 0, PointsPool.failingAt(0));

        for (int offers = 0; offers < 100; offers++) {
            assertThat(refusal(failing).reason()).isEqualTo(RejectionReason.INSUFFICIENT_LOT);
        }

        assertThat(pool.mempool.tryOut(pool.free(TARO, 0, hundred(certify()))).admission())
                .isEqualTo(new Admission.Pending());
    }

    @Test
    void shouldReadOnlyTheSendersAccountForCoinPayments() {
        long before = pool.chain.reads();

        for (int nonce = 1; nonce <= 10; nonce++) {
            pool.pending(Offers.from(pool.chain, CAFE).nonce(nonce).build());
        }
        pool.mempool.tick(0);

        assertThat(pool.chain.reads() - before).isEqualTo(1);
    }

    private Optional<RejectionReason> precheck(Transaction transaction) {
        return pool.mempool.precheck(transaction).map(Rejection::reason);
    }

    private Rejection refusal(Transaction transaction) {
        Admission admission = pool.admit(transaction);
        assertThat(admission).isInstanceOf(Admission.Refused.class);
        return ((Admission.Refused) admission).rejection();
    }
}
