package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NOT_FOUND;

import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.AssetLookup.ListedAssets;
import dev.rensa.wallet.api.common.BookInputs;
import dev.rensa.wallet.api.common.BookInputs.ByCounterparty;
import dev.rensa.wallet.api.common.BookInputs.ByMemo;
import dev.rensa.wallet.api.common.BookInputs.PeriodFrom;
import dev.rensa.wallet.api.common.BookInputs.PeriodTo;
import dev.rensa.wallet.api.common.BookInputs.PeriodZone;
import dev.rensa.wallet.api.common.WalletInputs.PageCursor;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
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

/** The received payments of all wallets that the caller may see. */
@Path("/received")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "received")
public class AllReceivedResource {

    private final PaymentPages pages;
    private final Caller caller;
    private final ReceiptReader receipts;

    AllReceivedResource(PaymentPages pages, Caller caller, ReceiptReader receipts) {
        this.pages = pages;
        this.caller = caller;
        this.receipts = receipts;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Lists the received payments of all wallets on the current network, highest block first")
    @APIResponse(responseCode = "200", description = "A page")
    @APIResponse(responseCode = "404", description = "unknown-asset or unknown-payment")
    @RecoveryNeeds(NOT_FOUND)
    public ReceivedViews.ReceivedPage listAllReceived(
            @QueryParam("before") @PageCursor @Nullable String before,
            @QueryParam("limit") @DefaultValue("50") @PageLimit int limit,
            @QueryParam("asset") @ListedAssets @Nullable String asset,
            @QueryParam("memo") @ByMemo @Nullable String memo,
            @QueryParam("state") @Pattern(regexp = BookInputs.RECEIVED_STATES) @Nullable String state,
            @QueryParam("counterparty") @ByCounterparty @Nullable String counterparty,
            @QueryParam("from") @PeriodFrom @Nullable String from,
            @QueryParam("to") @PeriodTo @Nullable String to,
            @QueryParam("zone") @PeriodZone @Nullable String zone) {
        ListQuery query =
                new ListQuery(asset, memo, state, counterparty, BookPeriod.parse(from, to, zone), before, limit);
        return pages.received(caller.scope().sorted(), null, query);
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Path("{paymentId}/receipt")
    @Operation(summary = "Returns a document that proves offline that a received payment is final")
    @APIResponse(responseCode = "200", description = "The receipt")
    @APIResponse(responseCode = "404", description = "unknown-payment, or a network that mines")
    @APIResponse(responseCode = "409", description = "no-receipt")
    @RecoveryNeeds(NOT_FOUND)
    public ReceiptDocument getReceivedReceipt(@PathParam("paymentId") String paymentId) {
        return receipts.of(pages.findReceived(caller.scope().sorted(), paymentId));
    }
}
