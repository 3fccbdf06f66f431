package dev.rensa.wallet.api.batch;

import dev.rensa.protocol.api.Problem;
import dev.rensa.service.http.ProblemMappers;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.load.RequestAdmission;
import dev.rensa.wallet.api.load.RequestProgress;
import dev.rensa.wallet.api.payment.TransferRequests;
import dev.rensa.wallet.payment.TransferSubmitter;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.RequestLoad;
import io.quarkus.virtual.threads.VirtualThreads;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs the items of a batch as single requests, so that keys, limits and approvals have no second form. For example:
 *
 * <ol>
 *   <li>A batch of 100 gets 100 places, and each item a thread with the context of the request.
 *   <li>The items share the calls to the node and the commit of the writer, as concurrent requests do.
 *   <li>A refusal or a failure ends only its own item.
 * </ol>
 *
 * Thread-safe.
 */
@Singleton
final class BatchSubmitter {

    /** How long the items of a batch wait for their places. Later ones are refused. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** All batches together leave half of the wallet to single requests. */
    private final Semaphore places = new Semaphore(RequestLoad.MAX_REQUESTS / 2, true);

    private final WalletLookup lookup;
    private final TransferRequests requests;
    private final RequestAdmission admission;
    private final RequestProgress progress;
    private final ProblemMappers problems;
    private final ExecutorService threads;

    /** What has become of an item. */
    sealed interface Outcome {
        record Accepted(Acceptance acceptance) implements Outcome {}

        record NeedsApproval(Approval approval) implements Outcome {}

        record Refused(Problem problem) implements Outcome {}
    }

    BatchSubmitter(
            WalletLookup lookup,
            TransferRequests requests,
            RequestAdmission admission,
            RequestProgress progress,
            ProblemMappers problems,
            @VirtualThreads ExecutorService threads) {
        this.lookup = lookup;
        this.requests = requests;
        this.admission = admission;
        this.progress = progress;
        this.problems = problems;
        this.threads = threads;
    }

    /** Returns the outcomes in the order of the items. */
    List<Outcome> submit(List<BatchBodies.NewBatchItem> items, WalletScope scope, String actor) {
        long endNanos = System.nanoTime() + PATIENCE.toNanos();
        List<CompletableFuture<Outcome>> running = new ArrayList<>();
        for (BatchBodies.NewBatchItem item : items) {
            running.add(
                    takePlace(endNanos)
                            ? start(() -> submit(item, scope, actor))
                            : CompletableFuture.completedFuture(busy()));
        }
        return running.stream().map(CompletableFuture::join).toList();
    }

    private boolean takePlace(long endNanos) {
        try {
            return places.tryAcquire(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private CompletableFuture<Outcome> start(Supplier<Outcome> work) {
        try {
            return CompletableFuture.supplyAsync(work, threads).whenComplete((_, _) -> places.release());
        } catch (RejectedExecutionException _) {
            places.release();
            return CompletableFuture.completedFuture(busy());
        }
    }

    private Outcome submit(BatchBodies.NewBatchItem item, WalletScope scope, String actor) {
        try {
            if (!scope.permits(item.walletId())) {
                throw WalletLookup.unknownWallet();
            }
            TransferSubmitter.Result result = progress.watch(
                    "createTransfers",
                    () -> item.walletId() + " " + actor,
                    () -> admission.admit(() -> pay(item, actor)),
                    TransferSubmitter.Result::isReplayed);
            return switch (result) {
                case TransferSubmitter.Result.Accepted(var acceptance) -> new Outcome.Accepted(acceptance);
                case TransferSubmitter.Result.NeedsApproval(var approval) -> new Outcome.NeedsApproval(approval);
            };
        } catch (Exception e) {
            return new Outcome.Refused(problems.problem(e).problem());
        }
    }

    private TransferSubmitter.Result pay(BatchBodies.NewBatchItem item, String actor) {
        int account = RequestReader.index(item.transfer().account());
        return requests.pay(
                lookup.payer(item.walletId(), account), account, item.idempotencyKey(), item.transfer(), actor);
    }

    private static Outcome busy() {
        return new Outcome.Refused(
                WalletProblem.BUSY.problem("the wallet is overloaded; this attempt changed nothing, try it again"));
    }
}
