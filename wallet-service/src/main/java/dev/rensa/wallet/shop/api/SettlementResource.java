package dev.rensa.wallet.shop.api;

import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.service.books.CsvTable;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.ShopSums;
import dev.rensa.wallet.api.asset.OperationReader;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.shop.settlement.Settlements;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * A shop's settlement with the issuer: the points that customers have spent at the shop in a period, less refunds. The
 * rows come from the blocks, so they include payments that other wallet services have sent.
 */
@Path("/wallets/{id}")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@RolesAllowed("reader")
@Tag(name = "sales")
public class SettlementResource {

    private static final String FROM = "First day of the asset. Default: the first of the month of `to`";
    private static final String TO = "Last day of the asset. Default: today";

    /** How long a request waits until the wallet has read the blocks that the node's sums include. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final WalletLookup wallets;
    private final AssetLookup assetLookup;
    private final Assets assets;
    private final Settlements settlements;
    private final Presenter presenter;

    SettlementResource(
            WalletLookup wallets,
            AssetLookup assetLookup,
            Assets assets,
            Settlements settlements,
            Presenter presenter) {
        this.wallets = wallets;
        this.assetLookup = assetLookup;
        this.assets = assets;
        this.settlements = settlements;
        this.presenter = presenter;
    }

    @GET
    @Compressed
    @Path("settlement")
    @Operation(summary = "Adds up the sales and refunds that a shop has received, and marks doubtful refunds")
    @APIResponse(responseCode = "200", description = "The sums of the period, and its newest rows")
    @APIResponse(responseCode = "404", description = "unknown-wallet, unknown-account or unknown-asset")
    @APIResponse(responseCode = "409", description = "shop-is-issuer or no-assets")
    @APIResponse(responseCode = "422", description = "too-many-rows")
    @RecoveryNeeds({})
    public SettlementViews.SettlementView getSettlement(
            @PathParam("id") String id,
            @QueryParam("asset") @NotNull @NodeParameters.AssetName String asset,
            @QueryParam("from") @Schema(description = FROM, format = "date") @Nullable String from,
            @QueryParam("to") @Schema(description = TO, format = "date") @Nullable String to,
            @QueryParam("account") @DefaultValue("0") @WalletInputs.AccountIndex int account,
            @QueryParam("limit") @DefaultValue("100") @Min(1) @Max(10_000) @Schema(description = "Rows to list")
                    int limit) {
        return read(id, account, asset, from, to).view(limit);
    }

    @GET
    @Path("settlement.csv")
    @Produces(CsvTable.MEDIA_TYPE)
    @Operation(summary = "Returns all sales and refunds that a shop has received as a table for spreadsheets")
    @APIResponse(
            responseCode = "200",
            description = "The rows, newest first, and their sum",
            content = @Content(mediaType = "text/csv", schema = @Schema(implementation = String.class)))
    @APIResponse(responseCode = "404", description = "unknown-wallet, unknown-account or unknown-asset")
    @APIResponse(responseCode = "409", description = "shop-is-issuer or no-assets")
    @APIResponse(responseCode = "422", description = "too-many-rows")
    @RecoveryNeeds({})
    public Response getSettlementCsv(
            @PathParam("id") String id,
            @QueryParam("asset") @NotNull @NodeParameters.AssetName String asset,
            @QueryParam("from") @Schema(description = FROM, format = "date") @Nullable String from,
            @QueryParam("to") @Schema(description = TO, format = "date") @Nullable String to,
            @QueryParam("account") @DefaultValue("0") @WalletInputs.AccountIndex int account) {
        SettlementPresenter table = read(id, account, asset, from, to);
        StreamingOutput body = table::write;
        return Response.ok(body, CsvTable.MEDIA_TYPE)
                .header("Content-Disposition", CsvTable.attachment(table.fileName()))
                .build();
    }

    private SettlementPresenter read(String id, int account, String name, @Nullable String from, @Nullable String to) {
        Account shop = WalletLookup.account(wallets.wallet(id), account);
        AssetDefinition asset = assetLookup.definition(name);
        Day last = to == null ? assets.today(asset.id()) : OperationReader.day(to, "to");
        Day first =
                from == null ? Day.of(last.date().orElseThrow().withDayOfMonth(1)) : OperationReader.day(from, "from");
        if (last.isBefore(first)) {
            throw ProblemException.malformed("`from` must not be after `to`");
        }
        String address = presenter.address(shop.key());
        ShopsPage ledgerSums = ShopSums.fullestPage(assets.askInTurn(
                node -> node.assetShops(asset.id().toHex(), first.toString(), last.toString(), address, null, 1)));
        // The settlement compares the wallet's rows with the node's sums, so both must include the same blocks.
        long deadline = System.nanoTime() + MAX_WAIT.toNanos();
        while (settlements.isReading(ledgerSums) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return new SettlementPresenter(
                presenter,
                address,
                asset,
                first,
                last,
                settlements.of(shop, asset, first, last, ledgerSums),
                ledgerSums);
    }
}
