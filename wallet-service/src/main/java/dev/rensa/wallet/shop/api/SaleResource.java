package dev.rensa.wallet.shop.api;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.EVERYTHING;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NOT_FOUND;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.books.BookPeriod;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.asset.OperationReader;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.TransferLookup;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.load.Admitted;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.api.payment.Outcomes;
import dev.rensa.wallet.api.payment.ReceiptReader;
import dev.rensa.wallet.api.waiting.Retries;
import dev.rensa.wallet.api.waiting.Waits;
import dev.rensa.wallet.node.Assets;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.shop.card.CardCode;
import dev.rensa.wallet.shop.sale.Cancellations;
import dev.rensa.wallet.shop.sale.EarlyCancellations;
import dev.rensa.wallet.shop.sale.Sale;
import dev.rensa.wallet.shop.sale.SaleProgress;
import dev.rensa.wallet.shop.sale.SaleStep;
import dev.rensa.wallet.shop.sale.Sales;
import dev.rensa.wallet.shop.sale.Seller;
import dev.rensa.wallet.shop.sale.TillRefunds;
import dev.rensa.wallet.shop.sale.totals.TillDay;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.core.http.HttpServerRequest;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Sales at a till, and their refunds. */
@Path("/sales")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@RolesAllowed("till")
@Tag(name = "sales")
@Admitted
@Watched
public class SaleResource {

    private final Sales sales;
    private final SaleProgress progress;
    private final TillRefunds refunds;
    private final Cancellations cancellations;
    private final EarlyCancellations early;
    private final KeyedSales keyed;
    private final SellerLookup sellers;
    private final SalePresenter presenter;
    private final Waits waits;
    private final Retries retries;
    private final Assets assets;
    private final Nodes nodes;
    private final TransferLookup transfers;
    private final ReceiptReader receipts;
    private final Outcomes outcomes;

    SaleResource(
            Sales sales,
            SaleProgress progress,
            TillRefunds refunds,
            Cancellations cancellations,
            EarlyCancellations early,
            KeyedSales keyed,
            SellerLookup sellers,
            SalePresenter presenter,
            Waits waits,
            Retries retries,
            Assets assets,
            Nodes nodes,
            TransferLookup transfers,
            ReceiptReader receipts,
            Outcomes outcomes) {
        this.sales = sales;
        this.progress = progress;
        this.refunds = refunds;
        this.cancellations = cancellations;
        this.early = early;
        this.keyed = keyed;
        this.sellers = sellers;
        this.presenter = presenter;
        this.waits = waits;
        this.retries = retries;
        this.assets = assets;
        this.nodes = nodes;
        this.transfers = transfers;
        this.receipts = receipts;
        this.outcomes = outcomes;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Accepts a sale in which a card spends points, earns points, or both",
            description =
                    "The order number identifies the request. After a lost response or a status from 500 on,"
                            + " send the same request again, except after `standstill`. A sale that has failed needs a new"
                            + " order number. `order-taken` means that another sale has the number. `order-undone`,"
                            + " `order-of-earlier-day` and `order-paid` mean that this sale was carried out earlier: do not charge it again."
                            + " A 404 of a look-up does not cover a request that is still on its way. Only the state `final` means success.")
    @APIResponseSchema(value = SaleViews.SaleView.class, responseCode = "202", responseDescription = "The sale")
    @APIResponse(responseCode = "400", description = "card-mistyped, too-many-decimals or malformed-request")
    @APIResponse(responseCode = "404", description = "unknown-card, unknown-wallet or unknown-asset")
    @APIResponse(
            responseCode = "409",
            description =
                    "order-cancelled, order-of-earlier-day, order-paid, order-taken, order-undone, issuer-elsewhere or no-assets")
    @APIResponse(responseCode = "410", description = "card-revoked")
    @APIResponse(
            responseCode = "422",
            description = "insufficient-funds, till-limit, asset-not-allowed, account-frozen, …")
    @APIResponse(responseCode = "423", description = "locked")
    @APIResponse(responseCode = "429", description = "too-many-guesses or too-many-requests")
    @APIResponse(
            responseCode = "503",
            description = "no-node or busy: an earlier attempt may be paid, so repeat the request."
                    + " standstill: take another payment if `outcome` is `unpaid`, or if this was the first attempt")
    @RecoveryNeeds({COMPLETE_HISTORY, EVERYTHING, NEXT_NONCE, NOT_FOUND, REFUSAL})
    public Response createSale(
            @QueryParam("shop") @SellerLookup.Shop @Nullable String shop,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @Parameter(hidden = true) @Nullable String key,
            @NotNull @Valid TillBodies.NewSale body,
            @Context HttpServerRequest request) {
        if (key != null && !key.equals(body.order())) {
            throw ProblemException.malformed(
                    "`order` identifies a sale, so send that as the `Idempotency-Key`, or leave the header out");
        }
        Seller seller = sellers.seller(shop);
        Answered answered = outcomes.attempt(
                EarlyCancellations.nameOfSale(seller, body.order()),
                () -> charge(seller, body, request),
                () -> sales.lookUp(seller, body.order()).isEmpty());
        boolean repeated = answered.charged().repeated();
        Sale sale = follow(request, answered.charged().sale());
        return accepted(presenter.sale(sale, repeated, answered.isOfEarlierDay()), repeated);
    }

    private record Answered(Sales.Charged charged, boolean isOfEarlierDay) {}

    private Answered charge(Seller seller, TillBodies.NewSale body, HttpServerRequest request) {
        AssetDefinition asset = sellers.asset(body.asset());
        long spent = Objects.requireNonNullElse(units(body.amount(), body.quantity(), "", asset), 0L);
        long earned = Objects.requireNonNullElse(units(body.earnAmount(), body.earnQuantity(), "earn", asset), 0L);
        requirePositive(spent, earned);
        Sales.Charge charge = new Sales.Charge(seller, body.order(), CardCode.parse(body.card()), asset, spent, earned);
        early.requireUncancelled(seller, body.order());
        Sales.Charged charged = retries.afterObstacle(request, () -> sales.charge(charge), sales::awaitsValidators);
        boolean isOld = charged.repeated() && sales.isOfEarlierDay(charged.sale(), asset);
        // The state final would make a till hand over the goods of a new purchase.
        if (isOld && !charged.sale().result().isFailed()) {
            throw new ProblemException(
                    WalletProblem.ORDER_OF_EARLIER_DAY,
                    "order " + body.order() + " is a sale of "
                            + charged.sale().terms().day()
                            + ", and nothing was charged again. A new purchase needs a new order number");
        }
        return new Answered(charged, isOld);
    }

    @GET
    @Compressed
    @RolesAllowed({"till", "reader"})
    @Operation(summary = "Lists the sales of one day, newest first, with the day's totals")
    @APIResponse(responseCode = "200", description = "The sales")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-asset")
    @APIResponse(responseCode = "422", description = "asset-not-allowed")
    @RecoveryNeeds(NOT_FOUND)
    public SaleViews.SalePage listSales(
            @QueryParam("shop") @SellerLookup.Shop @Nullable String shop,
            @QueryParam("asset") @NodeParameters.AssetName @Nullable String asset,
            @QueryParam("day") @Schema(description = "The day; today when left out", format = "date") @Nullable
                    String day,
            @QueryParam("dayBegins")
                    @DefaultValue("0")
                    @Min(0)
                    @Max(23)
                    @Schema(description = "The hour at which the day begins")
                    int dayBegins,
            @QueryParam("zone")
                    @Schema(
                            description =
                                    "Time zone of the day, such as `Europe/Berlin`; the asset's offset from UTC when left out. The day begins at a whole hour of the asset",
                            minLength = 1)
                    @Nullable
                    String zone,
            @QueryParam("before") @WalletInputs.PageCursor @Nullable String before,
            @QueryParam("limit") @DefaultValue("100") @WalletInputs.PageLimit int limit) {
        Seller seller = sellers.reader(shop);
        AssetDefinition definition = sellers.asset(asset);
        ZoneId place = zone == null ? definition.offset() : BookPeriod.parseZone(zone);
        Day chosen = day == null
                ? TillDay.dayAt(definition, assets.nowMillis(definition.id()), dayBegins, place)
                : OperationReader.day(day, "day");
        return presenter.page(
                new TillDay(nodes.requireNetwork().hash(), seller, definition, chosen, dayBegins, place),
                before == null ? null : cursor(seller, before),
                limit);
    }

    @GET
    @Path("{order}")
    @RolesAllowed({"till", "reader"})
    @Operation(summary = "Returns a sale with its refunds")
    @APIResponse(responseCode = "200", description = "The sale")
    @APIResponse(responseCode = "403", description = "other-till, other-shop or role-missing")
    @APIResponse(responseCode = "404", description = "unknown-order or unknown-wallet")
    @RecoveryNeeds({COMPLETE_HISTORY, EVERYTHING, NEXT_NONCE, NOT_FOUND, REFUSAL})
    public SaleViews.SaleView getSale(
            @PathParam("order") String order,
            @QueryParam("shop") @SellerLookup.Shop @Nullable String shop,
            @Context HttpServerRequest request) {
        Seller reader = sellers.reader(shop);
        boolean isRecovering = sales.isRecovering(sales.find(reader, order));
        return presenter.lookedUp(follow(request, sales.find(reader, order)), isRecovering);
    }

    @GET
    @Compressed
    @Path("{order}/receipt")
    @RolesAllowed({"till", "reader"})
    @Operation(
            summary = "Returns a document that proves offline that a sale is final",
            description = "It proves what the card has spent. If it has spent nothing, it proves what it has earned.")
    @APIResponse(responseCode = "200", description = "The receipt")
    @APIResponse(responseCode = "403", description = "other-till, other-shop or role-missing")
    @APIResponse(responseCode = "404", description = "unknown-order or unknown-wallet")
    @APIResponse(responseCode = "409", description = "no-receipt")
    @RecoveryNeeds(NOT_FOUND)
    public ReceiptDocument getSaleReceipt(
            @PathParam("order") String order, @QueryParam("shop") @SellerLookup.Shop @Nullable String shop) {
        SaleStep outcome = sales.find(sellers.reader(shop), order).result();
        TransferId transfer = outcome.transfer();
        if (!outcome.isFinal() || transfer == null) {
            throw new ProblemException(
                    WalletProblem.NO_RECEIPT,
                    "only a final sale has a receipt; this one is "
                            + outcome.state().code());
        }
        return receipts.of(transfers.transfer(transfer.value()));
    }

    @POST
    @Path("{order}/refunds")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Undoes a sale or a part of it: returns what it spent, and takes back what it earned",
            description = "Undoing all of a sale that waits cancels it. If the sale has not arrived, the answer is"
                    + " `unknown-order`, and the wallet refuses it from this till for a day."
                    + " A part needs an `Idempotency-Key`. Only the refund's state `final` means success.")
    @APIResponseSchema(value = SaleViews.UndoneSale.class, responseCode = "202", responseDescription = "The refund")
    @APIResponse(responseCode = "403", description = "other-till, other-shop or role-missing")
    @APIResponse(responseCode = "404", description = "unknown-order or unknown-wallet")
    @APIResponse(
            responseCode = "409",
            description = "sale-pending, sale-failed, refunded-elsewhere, issuer-elsewhere or rules-too-old")
    @APIResponse(
            responseCode = "422",
            description = "refund-above-sale, till-limit, idempotency-key-reused, account-frozen, …")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, EVERYTHING, NEXT_NONCE, NOT_FOUND, REFUSAL})
    public Response refundSale(
            @PathParam("order") String order,
            @QueryParam("shop") @SellerLookup.Shop @Nullable String shop,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @WalletInputs.RequestKey @Nullable String key,
            @NotNull TillBodies.NewRefund body,
            @Context HttpServerRequest request) {
        Seller seller = sellers.seller(shop);
        boolean isWhole = isWhole(body);
        // All requests for the whole sale are the same request, whatever their keys.
        String name = isWhole || key == null ? "" : key;
        Supplier<Response> answer = outcomes.attempt(
                List.of("refund", seller.shop().toHex(), order, name),
                () -> refund(seller, order, key, body, request),
                () -> sales.lookUp(seller, order)
                        .map(sale -> refunds.lacks(sale, isWhole, key))
                        .orElse(true));
        return answer.get();
    }

    private static boolean isWhole(TillBodies.NewRefund body) {
        return Stream.of(body.amount(), body.quantity(), body.earnAmount(), body.earnQuantity())
                .noneMatch(RequestReader::isGiven);
    }

    /** Accepts a refund. The result waits for the ledger, and gives the response. */
    private Supplier<Response> refund(
            Seller seller, String order, @Nullable String key, TillBodies.NewRefund body, HttpServerRequest request) {
        if (isWhole(body)) {
            RequestReader.requireLeftOut(body.amount(), body.quantity(), body.earnAmount(), body.earnQuantity());
            early.requireArrived(seller, order);
        }
        Sale found = sales.find(seller, order);
        AssetDefinition asset = assets.definition(found.terms().asset());
        TillRefunds.Part part = new TillRefunds.Part(
                units(body.amount(), body.quantity(), "", asset),
                units(body.earnAmount(), body.earnQuantity(), "earn", asset));
        if (!part.isWhole()) {
            requirePositive(
                    Objects.requireNonNullElse(part.spent(), 0L), Objects.requireNonNullElse(part.earned(), 0L));
            if (key == null) {
                throw ProblemException.malformed(
                        "a refund of a part needs the header Idempotency-Key, so that a repetition is not paid again");
            }
        }
        Optional<Sale> cancelled = part.isWhole() ? cancellations.cancel(seller, found) : Optional.empty();
        if (cancelled.isPresent()) {
            // The cashier must know at once that the sale is ended. Only a repetition waits for the ledger.
            boolean repeated = found.cancelled();
            keyed.noteUndoing(found, key, cancelled.get().cancellation().id());
            return () -> {
                SaleViews.SaleView view = presenter.sale(repeated ? follow(request, found) : cancelled.get(), false);
                return accepted(
                        new SaleViews.UndoneSale(repeated, view.refunds().getFirst(), view), repeated);
            };
        }
        TillRefunds.Refunded refunded = refunds.refund(seller, found.terms().id(), part, key);
        keyed.noteUndoing(refunded.sale(), key, refunded.id());
        return () -> {
            Sale sale = follow(request, refunded.sale());
            return accepted(
                    new SaleViews.UndoneSale(
                            refunded.repeated(),
                            presenter.refund(sale, sale.refund(refunded.id()).orElseThrow()),
                            presenter.sale(sale, false)),
                    refunded.repeated());
        };
    }

    private Sale cursor(Seller seller, String before) {
        try {
            return sales.find(seller, before);
        } catch (ProblemException _) {
            throw WalletInputs.unknownCursor();
        }
    }

    /** A sale, and the transfer for which it or its card waits. */
    private record Followed(Sale sale, Optional<TransferId> awaited) {}

    private Sale follow(HttpServerRequest request, Sale sale) {
        return waits.follow(
                        request,
                        new Followed(sale, sale.awaited()),
                        Followed::awaited,
                        _ -> advance(sale.terms().id()),
                        () -> sales.standstill().isPresent())
                .sale();
    }

    /** The answer also waits while earned points settle a debt, so that the next scan shows what can be spent. */
    private Followed advance(String id) {
        Sale sale = progress.advance(id);
        if (sale.awaited().isPresent() || !refunds.hasWork(sale)) {
            return new Followed(sale, sale.awaited());
        }
        Optional<TransferId> awaited = refunds.advance(sale);
        return new Followed(progress.advance(id), awaited);
    }

    /** Null if both fields are left out. */
    private static @Nullable Long units(
            @Nullable JsonNode amount, @Nullable JsonNode quantity, String prefix, AssetDefinition asset) {
        String amountField = prefix.isEmpty() ? "amount" : prefix + "Amount";
        String quantityField = prefix.isEmpty() ? "quantity" : prefix + "Quantity";
        if (quantity == null || quantity.isNull()) {
            return RequestReader.optionalInteger(amount, amountField);
        }
        if (RequestReader.isGiven(amount)) {
            throw ProblemException.malformed("give either `" + amountField + "` or `" + quantityField + "`, not both");
        }
        return RequestReader.quantity(quantity.isTextual() ? quantity.textValue() : "", quantityField, asset);
    }

    private static void requirePositive(long spent, long earned) {
        if (spent == 0 && earned == 0) {
            throw new ProblemException(
                    RejectionReason.AMOUNT_NOT_POSITIVE, "give `quantity` or `earnQuantity` above 0, or both");
        }
    }

    private static Response accepted(Object view, boolean repeated) {
        return Response.accepted(view)
                .type(MediaType.APPLICATION_JSON_TYPE)
                .header("Idempotency-Replayed", repeated)
                .build();
    }
}
