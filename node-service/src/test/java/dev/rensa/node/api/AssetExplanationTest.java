package dev.rensa.node.api;

import static dev.rensa.node.mempool.PointsPool.CAFE;
import static dev.rensa.node.mempool.PointsPool.HANAKO;
import static dev.rensa.node.mempool.PointsPool.freeze;
import static dev.rensa.node.mempool.PointsPool.redeem;
import static dev.rensa.node.mempool.PointsPool.signed;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.node.mempool.PointsPool;
import dev.rensa.protocol.api.BatchView.RejectedView;
import dev.rensa.protocol.api.ExplanationView;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Signature;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.Rejection;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

/** What the API says about transactions of version 2. */
class AssetExplanationTest {

    private final PointsPool pool = new PointsPool();
    private final Explanations explanations = new Explanations(pool.chain(), pool.mempool, InstantSource.system());

    @Test
    void shouldExplainTheDeadlineAndThenTheOperationThatFailed() {
        long deadline = pool.timeMillis + 60_000;
        String id = pool.pending(signed(pool.body(HANAKO, 0, redeem(1)).withValidUntilMillis(deadline)))
                .id()
                .toHex();
        ExplanationView waiting = explanations.explain(id);

        pool.mine(pool.free(CAFE, 1, freeze(HANAKO)));

        assertThat(waiting.validUntilMillis()).isEqualTo(deadline);
        assertThat(waiting.summary()).contains("until 2024-10-04T00:01:00Z");
        assertThat(explanations.explain(id))
                .extracting(ExplanationView::state, ExplanationView::code, ExplanationView::operation)
                .containsExactly("gone", "account-frozen", 0);
    }

    @Test
    void shouldShowOperationsAndNoCoins() {
        Transaction payment = pool.pending(pool.free(HANAKO, 0, redeem(120)));

        JsonNode view = new ObjectMapper()
                .valueToTree(TransactionViews.waiting(
                        pool.mempool.findPooled(payment.id()).orElseThrow(), "rns"));

        assertThat(view.get("version").asInt()).isEqualTo(2);
        assertThat(view.get("amount").asLong()).isZero();
        assertThat(view.get("recipient")).isEqualTo(view.get("sender"));
        assertThat(view.at("/operations/0/kind").asText()).isEqualTo("redeem");
        assertThat(view.at("/operations/0/amount").asLong()).isEqualTo(120);
    }

    @Test
    void shouldKeepTheOperationOfARefusalInItsProblemDocument() {
        Rejection rejection = new Rejection(RejectionReason.UNKNOWN_ASSET, "no such asset").inOperation(1);

        ProblemException refusal = new ProblemException(rejection);

        assertThat(refusal.problem().operation()).isEqualTo(1);
        assertThat(refusal.rejection()).isEqualTo(rejection);
    }

    @Test
    void shouldNameAMalformedOperationAndReadTheRestOfTheBatch() {
        Transaction good = pool.free(HANAKO, 0, redeem(1), redeem(1));
        byte[] bad = good.toBytes();
        bad[bad.length - Signature.LENGTH - redeem(1).size()] = (byte) 0xff;

        SubmittedBatch batch = SubmittedBatch.ofPacked(
                new ByteWriter(1_000).writeBytes(bad).writeBytes(good.toBytes()).toBytes(), 10);

        assertThat(batch.rejections()).extracting(RejectedView::operation).containsExactly(1);
        assertThat(batch.transactions()).containsExactly(good);
    }
}
