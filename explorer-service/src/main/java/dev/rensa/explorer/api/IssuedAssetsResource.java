package dev.rensa.explorer.api;

import dev.rensa.explorer.api.query.AccountReader;
import dev.rensa.explorer.api.query.AssetReader;
import dev.rensa.explorer.api.view.AssetInfo;
import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.protocol.api.asset.AssetDaysView;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.route.AssetApi;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.books.StatementCsv;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** Assets: totals, holders, history and statements. Amounts are integers of an asset's smallest unit. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class IssuedAssetsResource {

    private final AssetReader assets;

    IssuedAssetsResource(AssetReader assets) {
        this.assets = assets;
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(pattern = AssetReader.NAME, description = "The symbol or the id of an asset")
    @interface SymbolOrId {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(format = "date", description = "A day in the asset's offset from UTC; it is part of the period")
    @interface AssetDay {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(pattern = AssetReader.MONTH, description = "A month such as `2027-03`, instead of `from` and `to`")
    @interface AssetMonth {}

    @GET
    @Path("assets")
    @Operation(summary = "The assets by symbol; none on a network without assets")
    public AssetInfo.AssetListInfo listAssets(
            @QueryParam("after")
                    @Pattern(regexp = AssetDefinition.SYMBOL_PATTERN, message = "must be a symbol")
                    @Nullable
                    String after,
            @QueryParam("limit") @DefaultValue("25") @Min(1) @Max(100) int limit) {
        return assets.list(after, limit);
    }

    @GET
    @Path("asset/{asset}")
    @Operation(summary = "An asset with its totals now")
    public AssetInfo getAsset(@PathParam("asset") @SymbolOrId String asset) {
        return assets.asset(asset);
    }

    @GET
    @Path("asset/{asset}/days")
    @Operation(summary = "What is issued, redeemed and due on each day; by default all days, also future ones")
    public AssetDaysView getAssetDays(
            @PathParam("asset") @SymbolOrId String asset,
            @QueryParam("from") @AssetDay @Nullable String from,
            @QueryParam("to") @AssetDay @Nullable String to) {
        return assets.days(asset, from, to);
    }

    @GET
    @Path("asset/{asset}/holders")
    @Operation(summary = "The number of holders and the largest ones, without expired lots")
    public AssetInfo.HoldersInfo listHolders(
            @PathParam("asset") @SymbolOrId String asset,
            @QueryParam("limit") @DefaultValue("25") @Min(1) @Max(1_000) int limit) {
        return assets.holders(asset, limit);
    }

    @GET
    @Path("asset/{asset}/txs")
    @Operation(summary = "Transactions with operations on an asset, newest first, 25 per page")
    public AssetInfo.AssetHistoryInfo listAssetTransactions(
            @PathParam("asset") @SymbolOrId String asset,
            @QueryParam("after") @Schema(pattern = "^[0-9]{1,18}$") @Nullable String after) {
        return assets.history(asset, after, AccountReader.PAGE);
    }

    @GET
    @Path("asset/{asset}/shops")
    @Operation(
            summary = "A page of the redemptions per shop in a period, or those of one shop; by default of this month")
    public ShopsPage listAssetShops(
            @PathParam("asset") @SymbolOrId String asset,
            @QueryParam("from") @AssetDay @Nullable String from,
            @QueryParam("to") @AssetDay @Nullable String to,
            @QueryParam("shop") @NodeParameters.OneShop @Nullable String shop,
            @QueryParam("after") @NodeParameters.AfterShop @Nullable String after,
            @QueryParam("limit") @DefaultValue("100") @Min(1) @Max(AssetApi.MAX_SHOPS) int limit) {
        return assets.shops(asset, from, to, shop, after, limit);
    }

    @GET
    @Path("asset/{asset}/statement")
    @Operation(summary = "The statement of a period with the redemptions per shop; by default of this month")
    public StatementView getAssetStatement(
            @PathParam("asset") @SymbolOrId String asset,
            @QueryParam("month") @AssetMonth @Nullable String month,
            @QueryParam("from") @AssetDay @Nullable String from,
            @QueryParam("to") @AssetDay @Nullable String to) {
        return assets.statement(asset, month, from, to);
    }

    @GET
    @Path("asset/{asset}/statement.csv")
    @Operation(summary = "An asset's statement as a table for spreadsheets")
    @APIResponseSchema(String.class)
    @Produces(CsvTable.MEDIA_TYPE)
    public Response exportAssetStatement(
            @PathParam("asset") @SymbolOrId String asset,
            @QueryParam("month") @AssetMonth @Nullable String month,
            @QueryParam("from") @AssetDay @Nullable String from,
            @QueryParam("to") @AssetDay @Nullable String to) {
        return StatementCsv.response(assets.statement(asset, month, from, to));
    }
}
