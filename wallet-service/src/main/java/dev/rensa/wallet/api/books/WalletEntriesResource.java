package dev.rensa.wallet.api.books;

import dev.rensa.protocol.api.TextFormats;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.books.CsvTable;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.BookInputs.ByCounterparty;
import dev.rensa.wallet.api.common.BookInputs.ByMemo;
import dev.rensa.wallet.api.common.BookInputs.PeriodFrom;
import dev.rensa.wallet.api.common.BookInputs.PeriodTo;
import dev.rensa.wallet.api.common.BookInputs.PeriodZone;
import dev.rensa.wallet.api.common.WalletInputs.AccountIndex;
import dev.rensa.wallet.api.common.WalletInputs.PageCursor;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
import dev.rensa.wallet.api.common.WalletLookup;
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
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The entries of one wallet. */
@Path("/wallets/{id}")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@RolesAllowed("reader")
@Tag(name = "books")
public class WalletEntriesResource {

    private static final String NOT_YET = "books-behind, history-missing or no-node";

    private final EntryPages pages;
    private final Caller caller;
    private final WalletLookup lookup;

    WalletEntriesResource(EntryPages pages, Caller caller, WalletLookup lookup) {
        this.pages = pages;
        this.caller = caller;
        this.lookup = lookup;
    }

    @GET
    @Compressed
    @Path("entries")
    @Operation(summary = "Lists every change of a wallet's balances, in coins and assets, the newest first")
    @APIResponse(responseCode = "200", description = "A page. One before the last can be short or empty")
    @APIResponse(responseCode = "404", description = "unknown-wallet, unknown-account or unknown-asset")
    @APIResponse(responseCode = "422", description = "too-many-rows")
    @APIResponse(responseCode = "503", description = NOT_YET)
    @RecoveryNeeds({})
    public EntryViews.EntryPageView listWalletEntries(
            @PathParam("id") String id,
            @QueryParam("asset") @EntryQuery.OfAsset @Nullable String asset,
            @QueryParam("kind") @EntryQuery.OfKind @Pattern(regexp = EntryQuery.KINDS) @Nullable String kind,
            @QueryParam("memo") @ByMemo @Nullable String memo,
            @QueryParam("counterparty") @ByCounterparty @Nullable String counterparty,
            @QueryParam("reference") @EntryQuery.OfReference @Nullable String reference,
            @QueryParam("transaction")
                    @EntryQuery.OfTransaction
                    @Pattern(regexp = TextFormats.HASH, message = TextFormats.HASH_EXPECTED)
                    @Nullable
                    String transaction,
            @QueryParam("from") @PeriodFrom @Nullable String from,
            @QueryParam("to") @PeriodTo @Nullable String to,
            @QueryParam("zone") @PeriodZone @Nullable String zone,
            @QueryParam("account") @AccountIndex @Nullable Integer account,
            @QueryParam("after") @PageCursor @Nullable String after,
            @QueryParam("limit") @DefaultValue("100") @PageLimit int limit) {
        EntryQuery query = new EntryQuery(
                asset, kind, memo, counterparty, reference, transaction, BookPeriod.parse(from, to, zone));
        return pages.page(pages.listing(caller.scope(), lookup.wallet(id), account, query), after, limit);
    }

    @GET
    @Path("entries.csv")
    @Produces(CsvTable.MEDIA_TYPE)
    @Operation(summary = "Returns every change of a wallet's balances as a table for spreadsheets")
    @APIResponse(
            responseCode = "200",
            description = "The entries, the newest first",
            content = @Content(mediaType = "text/csv", schema = @Schema(implementation = String.class)))
    @APIResponse(responseCode = "404", description = "unknown-wallet, unknown-account or unknown-asset")
    @APIResponse(responseCode = "422", description = "too-many-rows")
    @APIResponse(responseCode = "503", description = NOT_YET)
    @RecoveryNeeds({})
    public Response getWalletEntriesCsv(
            @PathParam("id") String id,
            @QueryParam("asset") @EntryQuery.OfAsset @Nullable String asset,
            @QueryParam("kind") @EntryQuery.OfKind @Pattern(regexp = EntryQuery.KINDS) @Nullable String kind,
            @QueryParam("memo") @ByMemo @Nullable String memo,
            @QueryParam("counterparty") @ByCounterparty @Nullable String counterparty,
            @QueryParam("reference") @EntryQuery.OfReference @Nullable String reference,
            @QueryParam("transaction")
                    @EntryQuery.OfTransaction
                    @Pattern(regexp = TextFormats.HASH, message = TextFormats.HASH_EXPECTED)
                    @Nullable
                    String transaction,
            @QueryParam("from") @PeriodFrom @Nullable String from,
            @QueryParam("to") @PeriodTo @Nullable String to,
            @QueryParam("zone") @PeriodZone @Nullable String zone,
            @QueryParam("account") @AccountIndex @Nullable Integer account) {
        EntryQuery query = new EntryQuery(
                asset, kind, memo, counterparty, reference, transaction, BookPeriod.parse(from, to, zone));
        return pages.table(pages.listing(caller.scope(), lookup.wallet(id), account, query));
    }
}
