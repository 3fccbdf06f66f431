package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.http.PreferHeader;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.sheet.TableKind;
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
import java.math.BigDecimal;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Gives the command line the rows of a table, which it shows before it pays. Recipients stay as they are written,
 * because they may be names. This is no part of the public API.
 *
 * <p>The command line of release 0.3 would drop last days and remarks without a word. So they need {@code Prefer:
 * preview=remarks}, or {@code preview=customers} for a table of another system's customers.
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

    public record Preview(List<PreviewLine> lines, List<String> ignoredColumns) {}

    /**
     * A row, or the reason why it cannot be paid.
     *
     * @param line in the text, counted from 1
     * @param quantity of coins or of the asset, as decimal text; 0 only with remarks
     * @param fee in mon
     * @param lastDay a date or {@code never}
     * @param name of a customer
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record PreviewLine(
            long line,
            @Nullable String recipient,
            @Nullable String quantity,
            @Nullable String memo,
            @Nullable Long fee,
            @Nullable String lastDay,
            @Nullable String name,
            @Nullable String problem) {}

    @POST
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(hidden = true)
    public Preview previewPayout(
            @PathParam("id") String id,
            @QueryParam("asset") @Nullable String asset,
            @QueryParam("charset") @Nullable String charset,
            @Context HttpServerRequest request,
            @NotNull byte[] body) {
        lookup.wallet(id);
        AssetDefinition definition = asset == null ? null : assets.definition(asset);
        String wish = PreferHeader.value(request, "preview").orElse("");
        boolean remarks = wish.equals("remarks") || wish.equals("customers");
        if (definition == null) {
            return preview(
                    body, charset, nodes.requireNetwork().coinSymbol(), Amount.COIN_DECIMALS, TableKind.COINS, remarks);
        }
        TableKind kind = wish.equals("customers") ? TableKind.CUSTOMERS : TableKind.ASSET;
        return preview(body, charset, definition.symbol(), definition.decimals(), kind, remarks);
    }

    static Preview preview(
            byte[] file, @Nullable String charset, String symbol, int decimals, TableKind kind, boolean remarks) {
        PayoutReader.Table table = PayoutReader.table(
                file,
                charset,
                symbol,
                decimals,
                kind,
                remarks ? PayoutReader.Reading.WITH_REMARKS : PayoutReader.Reading.TYPED);
        return new Preview(
                table.lines().stream()
                        .map(line -> view(line, decimals, remarks))
                        .toList(),
                table.ignored());
    }

    private static PreviewLine view(PayoutReader.Line line, int decimals, boolean remarks) {
        PaymentBodies.NewTransfer row = line.transfer();
        JsonNode text = row.coins() == null ? row.quantity() : row.coins();
        BigDecimal written = text == null ? BigDecimal.ZERO : new BigDecimal(text.asText());
        BigDecimal quantity = (row.amount() == null
                        ? written
                        : row.amount().decimalValue().movePointLeft(decimals))
                .stripTrailingZeros();
        JsonNode fee = row.fee();
        String problem = line.problem() == null ? problem(row, quantity, decimals, remarks) : line.problem();
        return problem != null
                ? new PreviewLine(line.textLine(), null, null, null, null, null, null, problem)
                : new PreviewLine(
                        line.textLine(),
                        row.recipient(),
                        quantity.toPlainString(),
                        row.memo(),
                        fee == null ? null : fee.longValue(),
                        row.lastDay(),
                        line.name(),
                        null);
    }

    private static @Nullable String problem(
            PaymentBodies.NewTransfer row, BigDecimal quantity, int decimals, boolean remarks) {
        if (row.recipient() == null) {
            return "the recipient is missing";
        }
        if (row.amount() == null && row.coins() == null && row.quantity() == null) {
            return "the amount is missing";
        }
        if (row.lastDay() != null && !remarks) {
            return "this version of the command line cannot pay a last day per line: upgrade it";
        }
        if (quantity.signum() < 0 || (quantity.signum() == 0 && !remarks)) {
            return "the amount must be above 0";
        }
        if (quantity.scale() > decimals) {
            return "the amount has too many decimals; at most " + decimals + " are possible";
        }
        JsonNode fee = row.fee();
        return fee == null || (fee.isIntegralNumber() && fee.canConvertToLong())
                ? null
                : "the fee must be a whole number of mon";
    }
}
