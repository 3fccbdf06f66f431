package dev.rensa.wallet.api.asset;

import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.api.hold.HoldQuery;
import dev.rensa.protocol.api.route.HoldApi;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Holds;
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
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The open holds of a wallet. They are read from a node and never stored. */
@Path("/wallets/{id}/holds")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "holds")
public class HoldListResource {

    private final WalletLookup wallets;
    private final AssetLookup lookup;
    private final Assets assets;
    private final Holds holds;
    private final Presenter presenter;

    HoldListResource(WalletLookup wallets, AssetLookup lookup, Assets assets, Holds holds, Presenter presenter) {
        this.wallets = wallets;
        this.lookup = lookup;
        this.assets = assets;
        this.holds = holds;
        this.presenter = presenter;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(
            summary = "Lists the open holds that an account has placed, or that wait for it",
            description =
                    "Coins come first, and then one asset after the other. Outgoing holds are ordered by deadline. Incoming holds have the largest first, unless `counterparty` is given.")
    @APIResponse(responseCode = "200", description = "A page of holds")
    @APIResponse(responseCode = "404", description = "unknown-wallet, unknown-account or unknown-asset")
    @APIResponse(responseCode = "409", description = "no-assets")
    @RecoveryNeeds({})
    public HoldViews.WalletHoldPage listHolds(
            @PathParam("id") String id,
            @QueryParam("direction")
                    @DefaultValue("outgoing")
                    @Pattern(regexp = "outgoing|incoming")
                    @Schema(
                            description =
                                    "`outgoing` for holds that the account has placed, `incoming` for those that it can take")
                    String direction,
            @QueryParam("account") @DefaultValue("0") @WalletInputs.AccountIndex int account,
            @QueryParam("asset")
                    @Schema(
                            description =
                                    "What is held: an asset's symbol or id, `coins` or `all`; everything when left out",
                            pattern = WalletInputs.ASSET_OR_ALL,
                            examples = "POINT")
                    @Nullable
                    String asset,
            @QueryParam("counterparty")
                    @Schema(
                            description = "Only holds between the account and this address",
                            pattern = TextFormats.ADDRESS,
                            examples = TextFormats.EXAMPLE_ADDRESS)
                    @Nullable
                    String counterparty,
            @QueryParam("after")
                    @Pattern(regexp = HoldApi.CURSOR, message = "must be `next` of the previous page")
                    @WalletInputs.PageCursor
                    @Nullable
                    String after,
            @QueryParam("limit") @DefaultValue("100") @WalletInputs.PageLimit int limit) {
        PublicKey own = WalletLookup.account(wallets.wallet(id), account).key();
        PublicKey other =
                counterparty == null ? null : RequestReader.address(counterparty, "counterparty", presenter.prefix());
        AssetId only = asset == null || asset.equals(AssetLookup.ALL)
                ? null
                : lookup.isCoin(asset) ? AssetId.ZERO : lookup.definition(asset).id();
        Holds.Page page = holds.page(
                direction.equals("incoming") ? new HoldQuery(other, own, only) : new HoldQuery(own, other, only),
                after,
                limit);
        return new HoldViews.WalletHoldPage(
                page.holds().stream().map(shown()::hold).toList(), page.next(), page.timeMillis());
    }

    @GET
    @Path("{holdId}")
    @RolesAllowed("reader")
    @Operation(summary = "Returns an open hold whose payer or payee is an account of the wallet")
    @APIResponse(responseCode = "200", description = "The hold")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-hold")
    @RecoveryNeeds({})
    public HoldViews.WalletHoldView getHold(
            @PathParam("id") String id, @PathParam("holdId") @NodeParameters.HoldId String holdId) {
        Set<PublicKey> own =
                wallets.wallet(id).accounts().stream().map(Account::key).collect(Collectors.toSet());
        return holds.find(Hash.fromHex(holdId))
                .filter(terms -> own.contains(terms.payer()) || own.contains(terms.payee()))
                .map(shown()::hold)
                .orElseThrow(() -> new ProblemException(Problem.of(
                        404,
                        RejectionReason.UNKNOWN_HOLD.code(),
                        "this wallet has no open hold with this id: it was taken, released or never placed")));
    }

    private HoldPresenter shown() {
        return new HoldPresenter(presenter.prefix(), presenter.coinName(), assets::definition);
    }
}
