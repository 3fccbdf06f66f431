package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rensa.protocol.api.NodeParameters;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.NotedBody;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.load.Admitted;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.payment.HoldOrders;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Requests that place, take and release holds. Each result is a transfer. */
@Path("/wallets/{id}/holds")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "holds")
@Admitted
@Watched
public class HoldResource {

    private final HoldOrders orders;
    private final HoldReader reader;
    private final WalletLookup lookup;
    private final PaymentResponses responses;
    private final Caller caller;
    private final TransferRequests requests;

    HoldResource(
            HoldOrders orders,
            HoldReader reader,
            WalletLookup lookup,
            PaymentResponses responses,
            Caller caller,
            TransferRequests requests) {
        this.orders = orders;
        this.reader = reader;
        this.lookup = lookup;
        this.responses = responses;
        this.caller = caller;
        this.requests = requests;
    }

    @POST
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Reserves coins or an asset for one payee until a deadline; with a price, offers an exchange",
            description =
                    "The result is a transfer of the kind `assets`. When it is final, `operations[0].hold.id` names the hold. The wallet releases the hold after its deadline.")
    @APIResponse(
            responseCode = "202",
            description =
                    "The accepted transfer. If the policy requires approval, the approval with `state` awaiting-approval",
            content =
                    @Content(
                            schema =
                                    @Schema(
                                            oneOf = {PaymentViews.TransferView.class, PaymentViews.ApprovalView.class
                                            })))
    @APIResponse(responseCode = "409", description = "rules-too-old or watch-only")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    @APIResponse(
            responseCode = "400",
            description = "invalid-hold, invalid-address, memo-too-long, too-many-decimals, …")
    @APIResponse(
            responseCode = "422",
            description =
                    "insufficient-funds, insufficient-lot, deadline-passed, deadline-too-far, unknown-asset, not-transferable, "
                            + "account-frozen, not-member, idempotency-key-reused, asset-not-allowed, "
                            + WalletProblem.LIMIT_CODES)
    public Response createHold(
            @PathParam("id") String id,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @WalletInputs.RequestKey @Nullable String key,
            @NotNull HoldBodies.NewHold body) {
        return submit(id, body.account(), body.fee(), body, key, from -> reader.place(from.key(), body));
    }

    @POST
    @Path("{holdId}/take")
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Takes all or a part of a hold as its payee",
            description = "The rest returns to the payer. A hold can be taken once. This call never pays a price.")
    @APIResponse(
            responseCode = "202",
            description =
                    "The accepted transfer. If the policy requires approval, the approval with `state` awaiting-approval",
            content =
                    @Content(
                            schema =
                                    @Schema(
                                            oneOf = {PaymentViews.TransferView.class, PaymentViews.ApprovalView.class
                                            })))
    @APIResponse(responseCode = "409", description = "rules-too-old or watch-only")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    @APIResponse(
            responseCode = "422",
            description =
                    "unknown-hold, not-payee, more-than-held, other-asset, hold-has-price, deadline-passed, insufficient-funds, "
                            + "account-frozen, not-member, idempotency-key-reused, asset-not-allowed, "
                            + WalletProblem.LIMIT_CODES)
    public Response takeHold(
            @PathParam("id") String id,
            @PathParam("holdId") @NodeParameters.HoldId String holdId,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @WalletInputs.RequestKey @Nullable String key,
            @NotNull HoldBodies.NewTake body) {
        return submit(
                id,
                body.account(),
                body.fee(),
                body,
                key,
                from -> reader.take(orders.termsFor(from, Hash.fromHex(holdId), key), body));
    }

    @POST
    @Path("{holdId}/accept")
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Accepts an offer: pays its price, and takes all that is held",
            description = "The payer has chosen the terms, so read them first. One id always means the same terms.")
    @APIResponse(
            responseCode = "202",
            description =
                    "The accepted transfer. If the policy requires approval, the approval with `state` awaiting-approval",
            content =
                    @Content(
                            schema =
                                    @Schema(
                                            oneOf = {PaymentViews.TransferView.class, PaymentViews.ApprovalView.class
                                            })))
    @APIResponse(responseCode = "409", description = "rules-too-old or watch-only")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    @APIResponse(
            responseCode = "422",
            description = "unknown-hold, not-payee, deadline-passed, insufficient-funds, "
                    + "account-frozen, not-member, idempotency-key-reused, asset-not-allowed, "
                    + WalletProblem.LIMIT_CODES)
    public Response acceptHold(
            @PathParam("id") String id,
            @PathParam("holdId") @NodeParameters.HoldId String holdId,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @WalletInputs.RequestKey @Nullable String key,
            @NotNull HoldBodies.NewAnswer body) {
        return submit(id, body.account(), body.fee(), body, key, from -> {
            HoldTerms terms = orders.termsFor(from, Hash.fromHex(holdId), key);
            return new HoldOperation.Take(terms, terms.held().amount());
        });
    }

    @POST
    @Path("{holdId}/release")
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Returns a hold to its payer, or declines an offer",
            description = "The payee can release a hold at any time, and any account can after the deadline.")
    @APIResponse(
            responseCode = "202",
            description =
                    "The accepted transfer. If the policy requires approval, the approval with `state` awaiting-approval",
            content =
                    @Content(
                            schema =
                                    @Schema(
                                            oneOf = {PaymentViews.TransferView.class, PaymentViews.ApprovalView.class
                                            })))
    @APIResponse(responseCode = "409", description = "rules-too-old or watch-only")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    @APIResponse(
            responseCode = "422",
            description = "unknown-hold, hold-not-late, insufficient-funds or idempotency-key-reused")
    public Response releaseHold(
            @PathParam("id") String id,
            @PathParam("holdId") @NodeParameters.HoldId String holdId,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @WalletInputs.RequestKey @Nullable String key,
            @NotNull HoldBodies.NewAnswer body) {
        return submit(
                id,
                body.account(),
                body.fee(),
                body,
                key,
                from -> new HoldOperation.Release(orders.termsFor(from, Hash.fromHex(holdId), key)));
    }

    private Response submit(
            String id,
            @Nullable JsonNode account,
            @Nullable JsonNode fee,
            NotedBody body,
            @Nullable String key,
            Function<Account, HoldOperation> read) {
        int index = RequestReader.index(account);
        Wallet wallet = lookup.payer(id, index);
        Supplier<String> hash = () -> {
            Account from = WalletLookup.account(wallet, index);
            return orders.hash(from, read.apply(from), RequestReader.optionalFee(fee));
        };
        return responses.of(requests.operate(wallet, index, key, body, hash, () -> {
            Account from = WalletLookup.payingAccount(wallet, index);
            orders.requireRules();
            HoldOperation operation = read.apply(from);
            HoldReader.requireTwoAssets(operation);
            return orders.prepare(from, operation, RequestReader.optionalFee(fee), key, caller.actor());
        }));
    }
}
