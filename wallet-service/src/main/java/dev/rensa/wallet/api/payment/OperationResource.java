package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import dev.rensa.protocol.transaction.OperationKind;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.asset.AssetBodies;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.load.Admitted;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.key.Wallet;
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
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Requests for operations on assets. The result is a transfer. */
@Path("/wallets/{id}/operations")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "assets")
@Admitted
@Watched
public class OperationResource {

    private final WalletLookup lookup;
    private final AssetRequestReader reader;
    private final PaymentResponses responses;
    private final Caller caller;
    private final TransferRequests requests;

    OperationResource(
            WalletLookup lookup,
            AssetRequestReader reader,
            PaymentResponses responses,
            Caller caller,
            TransferRequests requests) {
        this.lookup = lookup;
        this.reader = reader;
        this.responses = responses;
        this.caller = caller;
        this.requests = requests;
    }

    @POST
    @RolesAllowed("spender")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Accepts operations on assets, which succeed together or not at all",
            description = "It serves issuers, and several operations at once. A single payment needs only /transfers. "
                    + "The wallet spends the lots that expire first. The result is a transfer of the kind `assets`. "
                    + "A problem names the position of its operation in `operation`.")
    @APIResponse(
            responseCode = "202",
            description = "The accepted transfer. If the policy requires approval, the approval with `state` "
                    + "awaiting-approval",
            content =
                    @Content(
                            schema =
                                    @Schema(
                                            oneOf = {PaymentViews.TransferView.class, PaymentViews.ApprovalView.class
                                            })))
    @APIResponse(responseCode = "400", description = "too-many-decimals, invalid-definition, invalid-address, …")
    @APIResponse(responseCode = "409", description = "no-assets, rules-too-old or watch-only")
    @APIResponse(
            responseCode = "422",
            description = "unknown-asset, insufficient-funds, account-frozen, not-member, not-issuer, cap-exceeded, "
                    + "last-day-passed, symbol-taken, not-guardian, not-a-sale, refund-above-sale, idempotency-key-reused, asset-not-allowed, "
                    + WalletProblem.LIMIT_CODES + ", …")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public Response createOperations(
            @PathParam("id") String id,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @WalletInputs.RequestKey @Nullable String key,
            @NotNull AssetBodies.NewOperations body) {
        int account = RequestReader.index(body.account());
        Wallet wallet = lookup.payer(id, account);
        requireNoAppointmentByLimitedKey(body);
        return responses.of(requests.operate(
                wallet,
                account,
                key,
                body,
                () -> reader.hash(wallet, body),
                () -> reader.operations(wallet, body, key, caller.actor())));
    }

    /** A guardian outlasts the key that appointed it, and no administrator can remove it. */
    private void requireNoAppointmentByLimitedKey(AssetBodies.NewOperations body) {
        if (caller.scope().isLimited()
                && body.operations() != null
                && body.operations().stream()
                        .anyMatch(each ->
                                each != null && OperationKind.APPOINT.code().equals(each.kind()))) {
            throw new ProblemException(
                    WalletProblem.KEY_LIMITED, "this key is limited to some wallets, so it cannot appoint a guardian");
        }
    }
}
