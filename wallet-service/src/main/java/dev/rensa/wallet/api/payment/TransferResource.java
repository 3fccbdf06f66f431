package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NOT_FOUND;

import dev.rensa.protocol.receipt.ReceiptDocument;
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
import dev.rensa.wallet.api.common.TransferLookup;
import dev.rensa.wallet.api.common.WalletInputs.IdCursor;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
import dev.rensa.wallet.api.load.Admitted;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Transfers of all wallets. */
@Path("/transfers")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "transfers")
@Admitted
public class TransferResource {

    private final TransferStore store;
    private final TransferLookup lookup;

    private final ReceiptReader receipts;
    private final PaymentPages pages;
    private final Caller caller;

    TransferResource(
            TransferStore store, TransferLookup lookup, ReceiptReader receipts, PaymentPages pages, Caller caller) {

        this.pages = pages;
        this.caller = caller;
        this.receipts = receipts;
        this.store = store;
        this.lookup = lookup;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Lists the transfers of all wallets on the current network, newest first")
    @RecoveryNeeds(NOT_FOUND)
    public PaymentViews.TransferPage listAllTransfers(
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
                caller.scope().sorted(), query, new TransferQuery(idempotencyKey, reference, search, payouts, time));
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Path("{transferId}")
    @Operation(summary = "Returns a transfer with its audit log")
    @APIResponse(responseCode = "200", description = "The transfer")
    @APIResponse(responseCode = "404", description = "unknown-transfer")
    @RecoveryNeeds(NOT_FOUND)
    public PaymentViews.TransferView getTransfer(@PathParam("transferId") String transferId) {
        Transfer transfer = lookup.transfer(transferId);
        return pages.transfer(transfer, store.history(transfer.id()));
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Path("{transferId}/receipt")
    @Operation(summary = "Returns a document that proves offline that a transfer is final")
    @APIResponse(responseCode = "200", description = "The receipt")
    @APIResponse(responseCode = "404", description = "unknown-transfer, or a network that mines")
    @APIResponse(responseCode = "409", description = "no-receipt")
    @RecoveryNeeds(NOT_FOUND)
    public ReceiptDocument getReceipt(@PathParam("transferId") String transferId) {
        return receipts.of(lookup.transfer(transferId));
    }
}
