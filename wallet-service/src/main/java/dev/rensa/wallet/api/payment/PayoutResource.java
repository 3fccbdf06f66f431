package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NOT_FOUND;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.RequestTrace;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletInputs.AccountIndex;
import dev.rensa.wallet.api.common.WalletInputs.IdCursor;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
import dev.rensa.wallet.api.common.WalletInputs.RequestKey;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.load.Admitted;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PayoutSubmitter;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Payout;
import dev.rensa.wallet.transfer.PayoutStore;
import dev.rensa.wallet.transfer.TransferId;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.writer.Payouts;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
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
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Many transfers of one account, accepted as one. */
@Path("/wallets/{id}/payouts")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "payouts")
@Admitted
@Watched
public class PayoutResource {

    private static final String CSV = "text/csv";
    private static final String KEY_MISSING =
            "`Idempotency-Key` is missing: a payout needs one, because a repeated request would pay twice";

    /** The states of each are counted. */
    private static final int MAX_LIST = 100;

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description =
                    "With `asset`: `issue` creates the amounts. The default `transfer` pays them from the account",
            enumeration = {"transfer", "issue"})
    @interface PayoutKind {}

    @Retention(RetentionPolicy.RUNTIME)
    @Schema(
            description = "Expiry date of an issue, or `never`. Default: the asset's validity",
            pattern = WalletInputs.LAST_DAY)
    @interface IssueLastDay {}

    private final RequestTrace trace;
    private final RecoveryPhase phase;
    private final PayoutSubmitter payouts;
    private final WalletLookup lookup;
    private final CoinReader reader;
    private final AssetRequestReader assets;
    private final AssetLookup assetLookup;
    private final Nodes nodes;
    private final PayoutStore store;
    private final PayoutPresenter presenter;
    private final Caller caller;
    private final KeyedPayments keyed;

    PayoutResource(
            RequestTrace trace,
            PayoutSubmitter payouts,
            WalletLookup lookup,
            CoinReader reader,
            AssetRequestReader assets,
            AssetLookup assetLookup,
            Nodes nodes,
            PayoutStore store,
            PayoutPresenter presenter,
            Caller caller,
            KeyedPayments keyed,
            RecoveryPhase phase) {
        this.trace = trace;
        this.phase = phase;
        this.payouts = payouts;
        this.lookup = lookup;
        this.reader = reader;
        this.assets = assets;
        this.assetLookup = assetLookup;
        this.nodes = nodes;
        this.caller = caller;
        this.keyed = keyed;
        this.store = store;
        this.presenter = presenter;
    }

    @POST
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Accepts up to 10,000 transfers as JSON or CSV, all or none",
            description = "Every line is checked before any is accepted, and all are accepted before any is signed. An"
                    + " Idempotency-Key is required. The first line of CSV names the columns: recipient, amount (in mon)"
                    + " or coins, and optionally memo and fee. With `asset` they are recipient, quantity or amount,"
                    + " memo, and for an issue lastDay. A workbook with such a table may be sent as "
                    + PayoutReader.XLSX + ".")
    @APIResponseSchema(value = PaymentViews.PayoutView.class, responseCode = "202", responseDescription = "The payout")
    @APIResponse(
            responseCode = "422",
            description = "invalid-lines, insufficient-funds, idempotency-key-reused, " + WalletProblem.LIMIT_CODES
                    + ", approval-needed")
    @APIResponse(responseCode = "409", description = "watch-only")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public Response createPayout(
            @PathParam("id") String id,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @RequestKey @NotNull(message = KEY_MISSING) String key,
            // The default is only described, so that a given 0 can contradict the body.
            @QueryParam("account")
                    @AccountIndex
                    @Schema(description = "Index of an account", defaultValue = "0")
                    @Nullable
                    Integer account,
            @QueryParam("asset") @NodeParameters.AssetName @Nullable String asset,
            @QueryParam("kind") @PayoutKind @Nullable String kind,
            @QueryParam("lastDay") @IssueLastDay @Nullable String lastDay,
            @NotNull PaymentBodies.NewPayout body) {
        List<PaymentBodies.@Nullable NewTransfer> lines = body.lines() == null ? List.of() : body.lines();
        if (lines.stream()
                .anyMatch(line -> line == null
                        || RequestReader.isGiven(line.account())
                        || line.asset() != null
                        || RequestReader.isGiven(line.validUntilMillis())
                        || RequestReader.isGiven(line.validUntil()))) {
            throw ProblemException.malformed(
                    "each line must be an object with `recipient` and an amount. `asset` and `account` belong to the whole"
                            + " payout, which has the default deadline");
        }
        Integer payer = either(
                "account", account, RequestReader.isGiven(body.account()) ? RequestReader.index(body.account()) : null);
        return accept(lookup.wallet(id), key, Objects.requireNonNullElse(payer, 0), () -> {
            String named = either("asset", asset, body.asset());
            Optional<AssetRequestReader.PayoutTerms> terms =
                    assets.terms(named, either("kind", kind, body.kind()), either("lastDay", lastDay, body.lastDay()));
            return new Content(
                    terms,
                    lines.stream()
                            .map(named != null && terms.isEmpty() ? PayoutReader.Line::ofCoin : PayoutReader.Line::of)
                            .toList());
        });
    }

    private static <T> @Nullable T either(String name, @Nullable T inQuery, @Nullable T inBody) {
        if (inQuery != null && inBody != null && !inQuery.equals(inBody)) {
            throw ProblemException.malformed("the query and the body differ in `" + name + "`: give it once");
        }
        return inQuery == null ? inBody : inQuery;
    }

    /** The API's document merges this method into the operation above, which describes both. */
    @POST
    @RolesAllowed("spender")
    @Consumes(CSV)
    @APIResponseSchema(value = PaymentViews.PayoutView.class, responseCode = "202", responseDescription = "The payout")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public Response createPayoutFromTable(
            @PathParam("id") String id,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @RequestKey @NotNull(message = KEY_MISSING) String key,
            @QueryParam("account") @DefaultValue("0") @AccountIndex int account,
            @QueryParam("asset") @NodeParameters.AssetName @Nullable String asset,
            @QueryParam("kind") @PayoutKind @Nullable String kind,
            @QueryParam("lastDay") @IssueLastDay @Nullable String lastDay,
            @Context HttpHeaders headers,
            @NotNull byte[] body) {
        Wallet wallet = lookup.wallet(id);
        MediaType type = headers.getMediaType();
        String charset = type == null ? null : type.getParameters().get(MediaType.CHARSET_PARAMETER);
        return accept(wallet, key, account, () -> {
            Optional<AssetRequestReader.PayoutTerms> terms = assets.terms(asset, kind, lastDay);
            return new Content(
                    terms,
                    terms.map(it -> PayoutReader.table(body, charset, it.definition()))
                            .orElseGet(() -> PayoutReader.table(
                                    body, charset, nodes.requireNetwork().coinSymbol())));
        });
    }

    /** Hidden, because generators of clients do not know the media type. The operation above names it. */
    @POST
    @RolesAllowed("spender")
    @Consumes(PayoutReader.XLSX)
    @Operation(hidden = true)
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public Response createFromWorkbook(
            @PathParam("id") String id,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @RequestKey @NotNull(message = KEY_MISSING) String key,
            @QueryParam("account") @DefaultValue("0") @AccountIndex int account,
            @QueryParam("asset") @NodeParameters.AssetName @Nullable String asset,
            @QueryParam("kind") @PayoutKind @Nullable String kind,
            @QueryParam("lastDay") @IssueLastDay @Nullable String lastDay,
            @Context HttpHeaders headers,
            @NotNull byte[] body) {
        return createPayoutFromTable(id, key, account, asset, kind, lastDay, headers, body);
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Lists a wallet's payouts on the current network, newest first")
    @APIResponse(responseCode = "200", description = "A page")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @RecoveryNeeds({})
    public PaymentViews.PayoutList listPayouts(
            @PathParam("id") String id,
            @QueryParam("asset") @AssetLookup.ListedAssets @Nullable String asset,
            @QueryParam("before") @IdCursor @Nullable String before,
            @QueryParam("limit")
                    @DefaultValue("20")
                    @Min(1)
                    @Max(MAX_LIST)
                    @Schema(description = "Maximum number of entries per page")
                    int limit) {
        Wallet wallet = lookup.wallet(id);
        List<Payout> page = store.list(
                nodes.requireNetwork().hash(),
                wallet.id(),
                assetLookup.choice(asset),
                before == null ? null : new TransferId(before),
                limit);
        return new PaymentViews.PayoutList(
                page.stream().map(presenter::view).toList(),
                page.size() < limit ? null : page.getLast().id().value());
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Path("{payoutId}")
    @Operation(summary = "Returns a payout with a page of its lines")
    @APIResponse(responseCode = "200", description = "The payout and its transfers, in the order of its lines")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-payout")
    @RecoveryNeeds(NOT_FOUND)
    public PaymentViews.PayoutPage getPayout(
            @PathParam("id") String id,
            @PathParam("payoutId") String payoutId,
            @QueryParam("from")
                    @DefaultValue("0")
                    @Min(0)
                    @Max(Payout.MAX_LINES)
                    @Schema(description = "Number of the first line, counted from 0")
                    int from,
            @QueryParam("limit") @DefaultValue("100") @PageLimit int limit) {
        Wallet wallet = lookup.wallet(id);
        Payout payout = phase.find(() -> store.find(new TransferId(payoutId))
                        .filter(found -> found.wallet().equals(wallet.id())))
                .orElseThrow(() ->
                        new ProblemException(WalletProblem.UNKNOWN_PAYOUT, "this wallet has no payout with this id"));

        return presenter.page(payout, from, limit);
    }

    /** What a payout pays. Coins have no terms. */
    private record Content(Optional<AssetRequestReader.PayoutTerms> terms, List<PayoutReader.Line> lines) {}

    private String hash(int account, Content content) {
        return content.terms()
                .map(it -> assets.hash(account, it, content.lines()))
                .orElseGet(() -> reader.hash(account, content.lines()));
    }

    private Payouts.Accepted submit(Wallet wallet, String key, int account, Content content) {
        List<PayoutReader.Line> lines = content.lines();
        PayoutSubmitter.PreparedPayout prepared = content.terms()
                .map(it -> assets.payout(wallet, account, it, lines, key, caller.actor()))
                .orElseGet(() -> reader.payout(wallet, account, lines, key, caller.actor()));
        try {
            return payouts.submit(
                    new PayoutSubmitter.PreparedPayout(prepared.request().tracedBy(trace.id()), prepared.sender()));
        } catch (ProblemException e) {
            throw PayoutReader.placed(e.problem(), lines).orElse(e);
        } catch (TransferRefusedException e) {
            throw PayoutReader.placed(e.document(), lines).orElse(e);
        }
    }

    private Response accept(Wallet wallet, String key, int account, Supplier<Content> read) {
        Payouts.Accepted accepted = keyed.payout(
                wallet, account, key, () -> hash(account, read.get()), () -> submit(wallet, key, account, read.get()));
        return Response.accepted(presenter.view(accepted.payout()))
                .header(
                        "Location",
                        "/wallets/" + wallet.id() + "/payouts/"
                                + accepted.payout().id())
                .header(PaymentResponses.REPLAYED, accepted.replayed())
                .build();
    }
}
