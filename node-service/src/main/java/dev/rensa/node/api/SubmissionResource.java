package dev.rensa.node.api;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.node.chain.ChainView;
import dev.rensa.node.mempool.Admission;
import dev.rensa.node.mempool.PooledTransaction;
import dev.rensa.node.mempool.Trial;
import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.BatchView.RejectedView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.FeesView.FeeEstimateView;
import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.SubmissionView.DryRunView;
import dev.rensa.protocol.api.TransactionRequest;
import dev.rensa.protocol.api.route.SubmissionApi;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.http.ProblemException;
import io.smallrye.common.annotation.Blocking;
import io.smallrye.common.annotation.NonBlocking;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;

/** Accepts transactions from clients and passes them to the mempool. */
public class SubmissionResource implements SubmissionApi {

    /** About a hundred sales. Longer batches would hold up an event loop. */
    private static final int MAX_SHORT_BYTES = 32 * 1024;

    private final Submissions submissions;
    private final MempoolResource mempool;
    private final ChainView chain;
    private final ApiSettings settings;
    private final ObjectMapper json;

    SubmissionResource(
            Submissions submissions,
            MempoolResource mempool,
            ChainView chain,
            ApiSettings settings,
            ObjectMapper json) {
        this.submissions = submissions;
        this.mempool = mempool;
        this.chain = chain;
        this.settings = settings;
        this.json = json;
    }

    @Override
    @NonBlocking
    public CompletionStage<SubmissionView> submit(@Nullable TransactionRequest request, boolean dryRun) {
        return submit(TransactionRequests.ofJson(request, prefix()), dryRun);
    }

    @Override
    @NonBlocking
    public CompletionStage<SubmissionView> submitRaw(byte[] bytes, boolean dryRun) {
        return submit(TransactionRequests.ofBytes(bytes), dryRun);
    }

    @Override
    @Blocking
    public CompletionStage<BatchView> submitLines(byte[] lines) {
        return submit(SubmittedBatch.ofLines(lines, settings.maxBatch(), prefix(), json), ForkJoinPool.commonPool());
    }

    @Override
    @Blocking
    public CompletionStage<BatchView> submitPacked(byte[] packed) {
        return submit(SubmittedBatch.ofPacked(packed, settings.maxBatch()), ForkJoinPool.commonPool());
    }

    /** The limit for {@link #submitShort}. The budget of request bodies does not count such a batch. */
    long maxShortBytes() {
        return Math.min(MAX_SHORT_BYTES, settings.maxTransactionBodyBytes());
    }

    /** Decodes and answers on the caller's event loop. */
    CompletionStage<BatchView> submitShort(byte[] packed) {
        return submit(SubmittedBatch.ofPacked(packed, settings.maxBatch()), eventLoop());
    }

    private CompletionStage<BatchView> submit(SubmittedBatch batch, Executor answering) {
        return submissions.submitAll(batch.transactions(), answering).thenApply(admissions -> view(batch, admissions));
    }

    private CompletionStage<SubmissionView> submit(Transaction transaction, boolean dryRun) {
        return dryRun
                ? submissions
                        .tryOut(transaction)
                        // Estimates walk over the mempool, so they must not run on the writer or an event loop.
                        .thenApplyAsync(trial -> view(transaction, trial.admission(), consequences(transaction, trial)))
                : submissions
                        .submit(transaction, eventLoop())
                        .thenApply(admission -> view(transaction, admission, null));
    }

    private static Executor eventLoop() {
        Context context = Vertx.currentContext();
        return task -> context.runOnContext(_ -> task.run());
    }

    private static SubmissionView view(
            Transaction transaction, Admission admission, @Nullable DryRunView consequences) {
        String id = transaction.id().toHex();
        return switch (admission) {
            case Admission.Pending() -> new SubmissionView(id, "pending", null, consequences);
            case Admission.Queued(long missingNonce) -> new SubmissionView(id, "queued", missingNonce, consequences);
            case Admission.Known() -> new SubmissionView(id, "known", null, consequences);
            case Admission.Refused(var rejection) -> throw new ProblemException(rejection);
        };
    }

    private DryRunView consequences(Transaction transaction, Trial trial) {
        FeesView fees = mempool.fees();
        long paid = PooledTransaction.feePerKib(transaction);
        return new DryRunView(
                trial.replaces().map(TransactionId::toHex).orElse(null),
                trial.evicts().stream().map(TransactionId::toHex).toList(),
                paid,
                fees.estimates().stream()
                        .filter(estimate -> paid >= estimate.feePerKib())
                        .map(FeeEstimateView::blocks)
                        .findFirst()
                        .orElse(null),
                fees);
    }

    private static BatchView view(SubmittedBatch batch, List<Admission> admissions) {
        List<RejectedView> rejections = new ArrayList<>(batch.rejections());
        for (int i = 0; i < admissions.size(); i++) {
            if (admissions.get(i) instanceof Admission.Refused(var rejection)) {
                rejections.add(RejectedView.of(
                        batch.indices().get(i), batch.transactions().get(i).id().toHex(), rejection));
            }
        }
        rejections.sort(Comparator.comparingInt(RejectedView::index));
        int total = batch.transactions().size() + batch.rejections().size();
        return new BatchView(total - rejections.size(), rejections.size(), rejections);
    }

    private String prefix() {
        return chain.genesis().addressPrefix();
    }
}
