package dev.rensa.wallet.api.asset;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.asset.AssetsPage;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.route.AssetApi;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.books.StatementCsv;
import dev.rensa.service.node.ShopSums;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.asset.Validity;
import dev.rensa.wallet.asset.ValidityStore;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The assets of the network. The nodes know everything about them except their default validity. */
@Path("/assets")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "assets")
public class AssetResource {

    private final Assets assets;
    private final AssetLookup lookup;
    private final ValidityStore validities;
    private final ReceivedStore accounts;
    private final Presenter presenter;
    private final AuditLog audit;
    private final Caller caller;
    private final ShopNames shops;

    AssetResource(
            Assets assets,
            AssetLookup lookup,
            ValidityStore validities,
            ReceivedStore accounts,
            Presenter presenter,
            AuditLog audit,
            Caller caller,
            ShopNames shops) {
        this.shops = shops;
        this.assets = assets;
        this.lookup = lookup;
        this.validities = validities;
        this.accounts = accounts;
        this.presenter = presenter;
        this.audit = audit;
        this.caller = caller;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Lists the assets of the network with their totals, by symbol")
    @RecoveryNeeds({})
    public AssetViews.WalletAssetPage listAssets(
            @QueryParam("after")
                    @Pattern(regexp = AssetDefinition.SYMBOL_PATTERN, message = "must be a symbol")
                    @Schema(description = "`next` of the previous page")
                    @Nullable
                    String after,
            @QueryParam("limit")
                    @DefaultValue("20")
                    @Min(1)
                    @Max(AssetApi.MAX_ASSETS)
                    @Schema(description = "Maximum number of entries per page")
                    int limit) {
        if (!assets.exist()) {
            return new AssetViews.WalletAssetPage(List.of(), null);
        }
        AssetsPage page = assets.ask(node -> node.assets(after, limit));
        return new AssetViews.WalletAssetPage(
                page.assets().stream().map(this::view).toList(), page.next());
    }

    @GET
    @Path("{asset}")
    @RolesAllowed("reader")
    @Operation(summary = "Returns an asset with its totals and its default validity")
    @APIResponse(responseCode = "200", description = "The asset")
    @APIResponse(responseCode = "404", description = "unknown-asset")
    @APIResponse(responseCode = "409", description = "no-assets")
    @RecoveryNeeds({})
    public AssetViews.WalletAssetView getAsset(@PathParam("asset") @NodeParameters.AssetName String asset) {
        return view(lookup.view(asset));
    }

    @PUT
    @Path("{asset}/validity")
    @RolesAllowed("admin")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Sets how long lots last that this service issues without an expiry date",
            description = "Lots that were issued before keep their expiry dates.")
    @APIResponse(responseCode = "200", description = "The asset")
    @APIResponse(responseCode = "404", description = "unknown-asset")
    @APIResponse(responseCode = "409", description = "no-assets")
    @RecoveryNeeds({})
    public AssetViews.WalletAssetView setValidity(
            @PathParam("asset") @NodeParameters.AssetName String asset, @NotNull AssetBodies.NewValidity body) {
        Validity validity = body.toValidity();
        AssetView found = lookup.view(asset);
        audit.apply(
                caller.actor(), "validity-changed", found.definition().symbol() + ": " + validity.describe(), () -> {
                    validities.save(AssetId.fromHex(found.id()), validity);
                    return true;
                });
        return view(found);
    }

    @GET
    @Compressed
    @Path("{asset}/statement")
    @RolesAllowed("reader")
    @Operation(
            summary =
                    "Returns an asset's statement with what each shop is owed after refunds; by default of this month")
    @APIResponse(responseCode = "200", description = "The statement")
    @APIResponse(responseCode = "404", description = "unknown-asset")
    @APIResponse(responseCode = "409", description = "no-assets")
    @RecoveryNeeds({})
    public StatementView getAssetStatement(
            @PathParam("asset") @NodeParameters.AssetName String asset,
            @QueryParam("from") @NodeParameters.FromDay @Nullable String from,
            @QueryParam("to") @NodeParameters.ToDay @Nullable String to) {
        lookup.requireAssets();
        return ShopSums.fullestStatement(assets.askInTurn(node -> node.assetStatement(asset, from, to)));
    }

    @GET
    @Path("{asset}/statement.csv")
    @Produces(CsvTable.MEDIA_TYPE)
    @RolesAllowed("reader")
    @Operation(summary = "Returns an asset's statement as a table for spreadsheets")
    @APIResponse(responseCode = "200", description = "The statement", content = @Content(mediaType = "text/csv"))
    @APIResponse(responseCode = "404", description = "unknown-asset")
    @APIResponse(responseCode = "409", description = "no-assets")
    @RecoveryNeeds({})
    public Response exportAssetStatement(
            @PathParam("asset") @NodeParameters.AssetName String asset,
            @QueryParam("from") @NodeParameters.FromDay @Nullable String from,
            @QueryParam("to") @NodeParameters.ToDay @Nullable String to) {
        StatementView statement = getAssetStatement(asset, from, to);
        return StatementCsv.response(statement, shops.of(statement));
    }

    @GET
    @Compressed
    @Path("{asset}/shops")
    @RolesAllowed("reader")
    @Operation(summary = "Lists what each shop, or one shop, is owed for a period after refunds")
    @APIResponse(responseCode = "200", description = "A page of the sums")
    @APIResponse(responseCode = "404", description = "unknown-asset")
    @APIResponse(responseCode = "409", description = "no-assets")
    @RecoveryNeeds({})
    public ShopsPage listAssetShops(
            @PathParam("asset") @NodeParameters.AssetName String asset,
            @QueryParam("from") @NodeParameters.FromDay @Nullable String from,
            @QueryParam("to") @NodeParameters.ToDay @Nullable String to,
            @QueryParam("shop") @NodeParameters.OneShop @Nullable String shop,
            @QueryParam("after") @NodeParameters.AfterShop @Nullable String after,
            @QueryParam("limit") @DefaultValue("100") @Min(1) @Max(AssetApi.MAX_SHOPS) @NodeParameters.PageSize
                    int limit) {
        lookup.requireAssets();
        return ShopSums.fullestPage(assets.askInTurn(node -> node.assetShops(asset, from, to, shop, after, limit)));
    }

    private AssetViews.WalletAssetView view(AssetView asset) {
        PublicKey key = Address.parse(asset.issuer(), presenter.prefix()).key();
        Optional<Account> issuer = Optional.ofNullable(
                        accounts.owners(List.of(key)).get(key))
                .filter(account -> caller.scope().permits(account.wallet().value()));
        return new AssetViews.WalletAssetView(
                asset.id(),
                asset.definition(),
                asset.issuer(),
                asset.totals(),
                asset.today(),
                asset.height(),
                asset.timeMillis(),
                AssetViews.ValidityView.of(validities.find(AssetId.fromHex(asset.id()))),
                issuer.map(account -> account.wallet().value()).orElse(null),
                issuer.map(Account::index).orElse(null),
                asset.guardian());
    }
}
