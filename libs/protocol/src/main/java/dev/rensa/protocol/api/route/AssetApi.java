package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.NodeParameters.AccountAddress;
import dev.rensa.protocol.api.NodeParameters.AddressList;
import dev.rensa.protocol.api.NodeParameters.AfterShop;
import dev.rensa.protocol.api.NodeParameters.AssetName;
import dev.rensa.protocol.api.NodeParameters.FromDay;
import dev.rensa.protocol.api.NodeParameters.HexId;
import dev.rensa.protocol.api.NodeParameters.OneShop;
import dev.rensa.protocol.api.NodeParameters.PageSize;
import dev.rensa.protocol.api.NodeParameters.ToDay;
import dev.rensa.protocol.api.asset.AssetDaysView;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.asset.AssetsPage;
import dev.rensa.protocol.api.asset.LotsList;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.asset.ReversalsView;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.proof.LotProofView;
import dev.rensa.protocol.asset.AssetDefinition;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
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
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/**
 * Assets and lots at a node's head. Each answer is read from one state. A network without assets has empty lists, and
 * answers {@code unknown-asset} for every asset.
 */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface AssetApi {

    /** The largest page of assets. */
    int MAX_ASSETS = 100;

    /** The largest page of an account's lots and standings together. */
    int MAX_LOTS = 1_000;

    /** The size of each page in {@link #lotsOfAccounts}. */
    int LOTS_PER_ACCOUNT = 50;

    /** The largest page of sums per shop. */
    int MAX_SHOPS = 1_000;

    @GET
    @Path("assets")
    @Operation(summary = "A page of the assets with their totals, by symbol")
    AssetsPage assets(
            @QueryParam("after")
                    @Pattern(regexp = AssetDefinition.SYMBOL_PATTERN, message = "must be a symbol")
                    @Schema(description = "`next` of the page before", examples = "POINT")
                    @Nullable
                    String after,
            @QueryParam("limit") @DefaultValue("20") @Min(1) @Max(MAX_ASSETS) @PageSize int limit);

    @GET
    @Path("assets/{asset}")
    @Operation(summary = "An asset with its issuer and its totals now")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    AssetView asset(@PathParam("asset") @AssetName String asset);

    @GET
    @Path("assets/{asset}/days")
    @Operation(summary = "What is issued, redeemed and due on each day; by default all days, also future ones")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    AssetDaysView assetDays(
            @PathParam("asset") @AssetName String asset,
            @QueryParam("from") @FromDay @Nullable String from,
            @QueryParam("to") @ToDay @Nullable String to);

    /** Without {@code to} the period ends today. Without {@code from} it begins on the first of its last month. */
    @GET
    @Path("assets/{asset}/statement")
    @Operation(summary = "The statement of a period with the redemptions per shop; by default of this month")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    StatementView assetStatement(
            @PathParam("asset") @AssetName String asset,
            @QueryParam("from") @FromDay @Nullable String from,
            @QueryParam("to") @ToDay @Nullable String to);

    @GET
    @Path("assets/{asset}/statement.csv")
    @Produces("text/csv")
    @Operation(summary = "The same statement as a table for spreadsheets")
    @APIResponse(
            responseCode = "200",
            content = @Content(mediaType = "text/csv", schema = @Schema(type = SchemaType.STRING)))
    @APIResponse(responseCode = "404")
    Response assetStatementCsv(
            @PathParam("asset") @AssetName String asset,
            @QueryParam("from") @FromDay @Nullable String from,
            @QueryParam("to") @ToDay @Nullable String to);

    /** The period is that of a statement. */
    @GET
    @Path("assets/{asset}/shops")
    @Operation(summary = "A page of the redemptions per shop in a period, or those of one shop")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    ShopsPage assetShops(
            @PathParam("asset") @AssetName String asset,
            @QueryParam("from") @FromDay @Nullable String from,
            @QueryParam("to") @ToDay @Nullable String to,
            @QueryParam("shop") @OneShop @Nullable String shop,
            @QueryParam("after") @AfterShop @Nullable String after,
            @QueryParam("limit") @DefaultValue("100") @Min(1) @Max(MAX_SHOPS) @PageSize int limit);

    /** It also answers for a transaction that the node does not know. */
    @GET
    @Path("assets/{asset}/reversals/{sale}")
    @Operation(summary = "The refunds and revocations that name a sale's transaction")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    ReversalsView assetReversals(@PathParam("asset") @AssetName String asset, @PathParam("sale") @HexId String sale);

    /** The standing for an asset comes on the page of its first lot, or on an earlier one. */
    @GET
    @Path("accounts/{address}/lots")
    @Operation(summary = "A page of an account's lots and standings, of one asset or of all")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    LotsView lots(
            @PathParam("address") @AccountAddress String address,
            @QueryParam("asset") @AssetName @Nullable String asset,
            @QueryParam("after")
                    @Pattern(regexp = "^[0-9a-f]{64}([0-9a-f]{8})?$", message = "must be `next` of a page")
                    @Schema(
                            description = "`next` of the page before",
                            examples = "0000000000000000000000000000000000000000000000000000000000000000")
                    @Nullable
                    String after,
            @QueryParam("limit") @DefaultValue("100") @Min(1) @Max(MAX_LOTS) @PageSize int limit);

    @GET
    @Path("lots")
    @Operation(summary = "The first " + LOTS_PER_ACCOUNT + " lots and standings of each of several accounts")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    LotsList lotsOfAccounts(
            @QueryParam("addresses") @NotNull @AddressList String addresses,
            @QueryParam("asset") @AssetName @Nullable String asset);

    /** It also proves that a lot does not exist. */
    @GET
    @Path("accounts/{address}/lots/{asset}/{lastDay}/proof")
    @Operation(summary = "A lot at the latest committed checkpoint, with a Merkle proof against a header")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "404")
    @APIResponse(responseCode = "413")
    LotProofView lotProof(
            @PathParam("address") @AccountAddress String address,
            @PathParam("asset") @AssetName String asset,
            @PathParam("lastDay")
                    @Schema(
                            description = "The lot's expiry date, or `never`",
                            pattern = "^(never|[0-9]{4}-[0-9]{2}-[0-9]{2})$",
                            examples = "2027-03-31")
                    String lastDay);
}
