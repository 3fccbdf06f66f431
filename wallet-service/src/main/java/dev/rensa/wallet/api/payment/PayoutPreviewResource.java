package dev.rensa.wallet.api.payment;

import dev.rensa.service.http.PreferHeader;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.sheet.Columns;
import dev.rensa.wallet.sheet.TableForm;
import dev.rensa.wallet.sheet.TableForm.Sender;
import dev.rensa.wallet.sheet.TableKind;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Gives the page and the command line the rows of a table, which they show before they pay.
 * This is no part of the public API.
 *
 * <p>The page sends {@code Prefer: preview=page}. {@code preview=customers} reads a table of another system's customers.
 */
@Path("/wallets/{id}/previews/payouts")
@RunOnVirtualThread
public class PayoutPreviewResource {

    private final WalletLookup lookup;
    private final AssetLookup assets;
    private final Nodes nodes;

    PayoutPreviewResource(WalletLookup lookup, AssetLookup assets, Nodes nodes) {
        this.lookup = lookup;
        this.assets = assets;
        this.nodes = nodes;
    }

    /** A parameter that ends in {@code Column} has headings of customers, one per line, or {@code none}. */
    @POST
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(hidden = true)
    @RecoveryNeeds({})
    public TablePreview previewPayout(
            @PathParam("id") String id,
            @QueryParam("asset") @Nullable String asset,
            @QueryParam("charset") @Nullable String charset,
            @QueryParam("customerColumn") @Nullable String customerColumn,
            @QueryParam("balanceColumn") @Nullable String balanceColumn,
            @QueryParam("lastDayColumn") @Nullable String lastDayColumn,
            @QueryParam("nameColumn") @Nullable String nameColumn,
            @QueryParam("memoColumn") @Nullable String memoColumn,
            @Context HttpServerRequest request,
            @NotNull byte[] body) {
        lookup.wallet(id);
        String wish = PreferHeader.value(request, "preview").orElse("");
        Sender sender = wish.equals("page") ? Sender.PAGE : Sender.COMMAND;
        TableForm form = asset == null || assets.isCoin(asset)
                ? TableForm.ofCoins(nodes.requireNetwork().coinSymbol(), sender)
                : TableForm.ofAsset(assets.definition(asset), sender);
        if (form.kind() != TableKind.COINS && wish.equals("customers")) {
            Map<String, List<String>> chosen = new HashMap<>();
            choose(chosen, Columns.RECIPIENT, customerColumn);
            choose(chosen, Columns.COINS, balanceColumn);
            choose(chosen, Columns.LAST_DAY, lastDayColumn);
            choose(chosen, Columns.NAME, nameColumn);
            choose(chosen, Columns.MEMO, memoColumn);
            form = new TableForm(TableKind.CUSTOMERS, form.symbol(), form.decimals(), sender, chosen);
        }
        return TablePreview.of(body, charset, form);
    }

    private static void choose(Map<String, List<String>> chosen, String column, @Nullable String headings) {
        if (headings != null) {
            chosen.put(
                    column,
                    headings.lines()
                            .filter(each -> !each.isBlank() && !each.equals("none"))
                            .toList());
        }
    }
}
