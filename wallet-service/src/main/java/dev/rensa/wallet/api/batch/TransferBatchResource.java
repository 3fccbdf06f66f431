package dev.rensa.wallet.api.batch;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.RequestTrace;
import dev.rensa.wallet.api.payment.ApprovalPresenter;
import dev.rensa.wallet.api.payment.PaymentViews;
import dev.rensa.wallet.api.payment.TransferPresenter;
import dev.rensa.wallet.api.waiting.Waits;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Many independent transfers in one request. */
@Path("/transfers/batch")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "transfers")
public class TransferBatchResource {

    private static final int ACCEPTED = 202;

    /** A batch keeps its transfers in memory until it is answered. */
    private static final int MAX_HELD_TRANSFERS = 20_000;

    private final Semaphore room = new Semaphore(MAX_HELD_TRANSFERS);
    private final BatchSubmitter submitter;
    private final TransferStore store;
    private final TransferPresenter transfers;
    private final ApprovalPresenter approvals;
    private final Waits waits;
    private final RequestTrace trace;
    private final Caller caller;

    TransferBatchResource(
            BatchSubmitter submitter,
            TransferStore store,
            TransferPresenter transfers,
            ApprovalPresenter approvals,
            Waits waits,
            RequestTrace trace,
            Caller caller) {
        this.trace = trace;
        this.submitter = submitter;
        this.store = store;
        this.transfers = transfers;
        this.approvals = approvals;
        this.waits = waits;
        this.caller = caller;
    }

    @POST
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Makes up to 1,000 independent transfers of any wallets, each with its own key and result")
    @APIResponseSchema(
            value = BatchBodies.TransferBatchView.class,
            responseCode = "200",
            responseDescription = "A result for each transfer, also if all were refused")
    @APIResponse(responseCode = "503", description = "busy")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public BatchBodies.TransferBatchView createTransfers(
            @NotNull @Valid BatchBodies.NewTransferBatch body, @Context HttpServerRequest request) {
        if (!room.tryAcquire(body.transfers().size())) {
            throw new ProblemException(
                    WalletProblem.BUSY,
                    "the wallet works on too many batches; nothing was changed, try again in a moment");
        }
        try {
            return new BatchBodies.TransferBatchView(results(body, request));
        } finally {
            room.release(body.transfers().size());
        }
    }

    private List<BatchBodies.BatchResultView> results(BatchBodies.NewTransferBatch body, HttpServerRequest request) {
        List<BatchSubmitter.Outcome> outcomes = submitter.submit(body.transfers(), caller.scope(), caller.actor());
        Map<TransferId, Transfer> accepted = new HashMap<>();
        for (BatchSubmitter.Outcome outcome : outcomes) {
            if (outcome instanceof BatchSubmitter.Outcome.Accepted(var it)) {
                accepted.put(it.transfer().id(), it.transfer());
            }
        }
        Function<Transfer, PaymentViews.TransferView> viewOf = transfers::accepted;
        if (Waits.isWanted(request)) {
            Map<TransferId, Transfer> latest =
                    waits.follow(request, accepted, TransferBatchResource::lastOpen, this::again);
            viewOf = transfer -> transfers.transfer(latest.getOrDefault(transfer.id(), transfer), null);
        }
        return views(outcomes, viewOf);
    }

    /** The others have usually ended when this one has, so one wait and one query are enough. */
    private static Optional<TransferId> lastOpen(Map<TransferId, Transfer> all) {
        return open(all).map(Transfer::id).max(Comparator.naturalOrder());
    }

    private Map<TransferId, Transfer> again(Map<TransferId, Transfer> all) {
        Map<TransferId, Transfer> latest = new HashMap<>(all);
        store.findAll(open(all).map(Transfer::id).toList()).forEach(found -> latest.put(found.id(), found));
        return latest;
    }

    private static Stream<Transfer> open(Map<TransferId, Transfer> all) {
        return all.values().stream().filter(transfer -> transfer.state().isOpen());
    }

    private List<BatchBodies.BatchResultView> views(
            List<BatchSubmitter.Outcome> outcomes, Function<Transfer, PaymentViews.TransferView> viewOf) {
        return outcomes.stream()
                .map(outcome -> switch (outcome) {
                    case BatchSubmitter.Outcome.Accepted(var it) ->
                        new BatchBodies.BatchResultView(
                                ACCEPTED, it.replayed(), viewOf.apply(it.transfer()), null, null);
                    case BatchSubmitter.Outcome.NeedsApproval(var it) ->
                        new BatchBodies.BatchResultView(ACCEPTED, false, null, approvals.view(it), null);
                    case BatchSubmitter.Outcome.Refused(var problem) ->
                        new BatchBodies.BatchResultView(
                                problem.status(), false, null, null, problem.withTraceId(trace.id()));
                })
                .toList();
    }
}
