package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NOT_FOUND;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.wallet.api.common.AssetLookup.ListedAssets;
import dev.rensa.wallet.api.common.BookInputs;
import dev.rensa.wallet.api.common.BookInputs.ByCounterparty;
import dev.rensa.wallet.api.common.BookInputs.ByMemo;
import dev.rensa.wallet.api.common.BookInputs.PeriodFrom;
import dev.rensa.wallet.api.common.BookInputs.PeriodTo;
import dev.rensa.wallet.api.common.BookInputs.PeriodZone;
import dev.rensa.wallet.api.common.WalletInputs.AccountIndex;
import dev.rensa.wallet.api.common.WalletInputs.PageCursor;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.key.Wallet;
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
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The received payments of a wallet. */
@Path("/wallets/{id}/received")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@RolesAllowed("reader")
@Tag(name = "received")
public class ReceivedResource {

    private final WalletLookup lookup;
    private final PaymentPages pages;
    private final ReceivedPresenter presenter;

    ReceivedResource(WalletLookup lookup, PaymentPages pages, ReceivedPresenter presenter) {
        this.lookup = lookup;
        this.pages = pages;
        this.presenter = presenter;
    }

    @GET
    @Compressed
    @Operation(
            summary = "Lists a wallet's received payments on the current network, highest block first",
            description =
                    "Lists payments, coins from holds and mining rewards since the account was added. `account` selects one "
                            + "account. Self-payments are omitted. If its block is abandoned, a payment is undone and"
                            + " has the state `orphaned`. It is `mined` again when another block includes it.")
    @APIResponse(responseCode = "200", description = "A page")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-account")
    @RecoveryNeeds(NOT_FOUND)
    public ReceivedViews.ReceivedPage listReceived(
            @PathParam("id") String id,
            @QueryParam("account") @AccountIndex @Nullable Integer account,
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
        Wallet wallet = lookup.wallet(id);
        PublicKey key =
                account == null ? null : WalletLookup.account(wallet, account).key();
        return pages.received(List.of(wallet.id().value()), key, query);
    }

    @GET
    @Compressed
    @Path("{paymentId}")
    @Operation(summary = "Returns a received payment by the id that lists and events show")
    @APIResponse(responseCode = "200", description = "The payment")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-payment")
    @RecoveryNeeds(NOT_FOUND)
    public ReceivedViews.ReceivedView getReceived(
            @PathParam("id") String id, @PathParam("paymentId") String paymentId) {
        Wallet wallet = lookup.wallet(id);
        return presenter.byId(pages.findReceived(List.of(wallet.id().value()), paymentId));
    }
}
