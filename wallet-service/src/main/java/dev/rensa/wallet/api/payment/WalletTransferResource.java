package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NOT_FOUND;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.AssetLookup.ListedAssets;
import dev.rensa.wallet.api.common.BookInputs;
import dev.rensa.wallet.api.common.BookInputs.ByCounterparty;
import dev.rensa.wallet.api.common.BookInputs.ByMemo;
import dev.rensa.wallet.api.common.BookInputs.ByRequestKey;
import dev.rensa.wallet.api.common.BookInputs.PeriodFrom;
import dev.rensa.wallet.api.common.BookInputs.PeriodTo;
import dev.rensa.wallet.api.common.BookInputs.PeriodZone;
import dev.rensa.wallet.api.common.BookInputs.WithPayouts;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.TransferLookup;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletInputs.IdCursor;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
import dev.rensa.wallet.api.common.WalletInputs.RequestKey;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.load.Admitted;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.payment.TransferEditor;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** A wallet's transfers: requests and answers. */
@Path("/wallets/{id}/transfers")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "transfers")
@Admitted
@Watched
public class WalletTransferResource {

    private final TransferEditor editor;
    private final WalletLookup lookup;
    private final TransferLookup transferLookup;
    private final PaymentPages pages;
    private final TransferStore store;
    private final TransferPresenter presenter;
    private final PaymentResponses responses;
    private final Caller caller;
    private final TransferRequests requests;

    WalletTransferResource(
            TransferEditor editor,
            WalletLookup lookup,
            TransferLookup transferLookup,
            PaymentPages pages,
            TransferStore store,
            TransferPresenter presenter,
            PaymentResponses responses,
            Caller caller,
            TransferRequests requests) {
        this.editor = editor;
        this.lookup = lookup;
        this.transferLookup = transferLookup;
        this.pages = pages;
        this.store = store;
        this.presenter = presenter;
        this.responses = responses;
        this.caller = caller;
        this.requests = requests;
    }

    @POST
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary =
                    "Pays the coin or an asset. Its key is paid once, under the conditions of docs/reference/guarantees.md")
    @APIResponse(
            responseCode = "202",
            description = "The accepted transfer. If the policy requires approval, the approval with `state` "
                    + "awaiting-approval",
            content =
                    @Content(
                            schema =
                                    @Schema(
                                            oneOf = {PaymentViews.TransferView.class, PaymentViews.ApprovalView.class
                                            })))
    @APIResponse(
            responseCode = "400",
            description = "invalid-address, amount-not-positive, amount-out-of-range, too-many-decimals, …")
    @APIResponse(responseCode = "409", description = "no-assets or watch-only")
    @APIResponse(
            responseCode = "422",
            description =
                    "insufficient-funds, fee-below-minimum, expired, idempotency-key-reused, unknown-asset, not-transferable, "
                            + "account-frozen, not-member, asset-not-allowed, " + WalletProblem.LIMIT_CODES)
    @APIResponse(responseCode = "423", description = "locked")
    @APIResponse(responseCode = "503", description = "no-node or busy")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public Response createTransfer(
            @PathParam("id") String id,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @RequestKey @Nullable String key,
            @NotNull PaymentBodies.NewTransfer body) {
        int account = RequestReader.index(body.account());
        Wallet wallet = lookup.payer(id, account);
        return responses.of(requests.pay(wallet, account, key, body, caller.actor()));
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Lists a wallet's transfers on the current network, newest first")
    @RecoveryNeeds(NOT_FOUND)
    public PaymentViews.TransferPage listTransfers(
            @PathParam("id") String id,
            @QueryParam("before") @IdCursor @Nullable String before,
            @QueryParam("limit") @DefaultValue("50") @PageLimit int limit,
            @QueryParam("asset") @ListedAssets @Nullable String asset,
            @QueryParam("memo") @ByMemo @Nullable String memo,
            @QueryParam("state") @Pattern(regexp = BookInputs.TRANSFER_STATES) @Nullable String state,
            @QueryParam("counterparty") @ByCounterparty @Nullable String counterparty,
            @QueryParam("from") @PeriodFrom @Nullable String from,
            @QueryParam("to") @PeriodTo @Nullable String to,
            @QueryParam("zone") @PeriodZone @Nullable String zone,
            @QueryParam("idempotencyKey") @ByRequestKey @Nullable String idempotencyKey,
            @QueryParam("reference") @BookInputs.ByTransferReference @Nullable String reference,
            @QueryParam("search") @BookInputs.BySearch @Nullable String search,
            @QueryParam("payouts") @DefaultValue("true") @WithPayouts boolean payouts,
            @QueryParam("time") @Pattern(regexp = "^(accepted|block)$") @BookInputs.PeriodTime @Nullable String time) {
        ListQuery query =
                new ListQuery(asset, memo, state, counterparty, BookPeriod.parse(from, to, zone), before, limit);
        return pages.transfers(
                List.of(lookup.wallet(id).id().value()),
                query,
                new TransferQuery(idempotencyKey, reference, search, payouts, time));
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Path("{transferId}")
    @Operation(summary = "Returns a transfer of a wallet with its audit log")
    @APIResponse(responseCode = "200", description = "The transfer")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-transfer")
    @RecoveryNeeds(NOT_FOUND)
    public PaymentViews.TransferView getWalletTransfer(
            @PathParam("id") String id, @PathParam("transferId") String transferId) {
        Transfer transfer = find(id, transferId);
        return pages.transfer(transfer, store.history(transfer.id()));
    }

    @POST
    @Path("{transferId}/fee")
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Offers a higher fee for a transfer that is not mined yet: it is paid once, with either fee")
    @APIResponseSchema(
            value = PaymentViews.TransferView.class,
            responseCode = "202",
            responseDescription = "The updated transfer")
    @APIResponse(responseCode = "409", description = "not-changeable or other-network")
    @APIResponse(responseCode = "423", description = "locked")
    @APIResponse(
            responseCode = "422",
            description = "fee-not-raised, insufficient-funds, approval-needed, transfer-limit, day-limit")
    @RecoveryNeeds(NOT_FOUND)
    public Response raiseFee(
            @PathParam("id") String id,
            @PathParam("transferId") String transferId,
            @NotNull PaymentBodies.NewFee body) {
        return changed(editor.raiseFee(find(id, transferId), CoinReader.fee(body), caller.actor()));
    }

    @POST
    @Path("{transferId}/cancel")
    @RolesAllowed("spender")
    @Operation(
            summary = "Cancels a transfer that is not mined yet",
            description = "A signed transfer is cancelled by a transaction with the same nonce and a higher fee. "
                    + "It then ends as replaced with the reason cancelled, unless it is mined first. Get the "
                    + "transfer to see the result.")
    @APIResponseSchema(
            value = PaymentViews.TransferView.class,
            responseCode = "202",
            responseDescription = "The updated transfer")
    @APIResponse(responseCode = "409", description = "not-changeable or other-network")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, NOT_FOUND})
    public Response cancelTransfer(@PathParam("id") String id, @PathParam("transferId") String transferId) {
        return changed(editor.cancel(find(id, transferId), caller.actor()));
    }

    private Transfer find(String id, String transferId) {
        return transferLookup.transfer(lookup.wallet(id), transferId);
    }

    private Response changed(Transfer transfer) {
        return Response.accepted(presenter.transfer(transfer, store.history(transfer.id())))
                .build();
    }
}
