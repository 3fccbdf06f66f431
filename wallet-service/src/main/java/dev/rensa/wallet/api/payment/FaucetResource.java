package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.NEXT_NONCE;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.RequestTrace;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletInputs.RequestKey;
import dev.rensa.wallet.api.load.Admitted;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.Faucet;
import dev.rensa.wallet.payment.TransferSubmitter;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Hands out test coins on the development network. */
@Path("/faucet")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Admitted
@Tag(name = "faucet")
@Watched
public class FaucetResource {

    private final RequestTrace trace;
    private final Faucet faucet;
    private final Nodes nodes;
    private final CoinReader reader;
    private final PaymentResponses responses;
    private final Caller caller;
    private final KeyedPayments keyed;

    FaucetResource(
            RequestTrace trace,
            Nodes nodes,
            CoinReader reader,
            Faucet faucet,
            PaymentResponses responses,
            Caller caller,
            KeyedPayments keyed) {
        this.trace = trace;
        this.nodes = nodes;
        this.reader = reader;
        this.faucet = faucet;
        this.responses = responses;
        this.caller = caller;
        this.keyed = keyed;
    }

    @POST
    @RolesAllowed("reader")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Sends coins of the development network to an address")
    @APIResponseSchema(
            value = PaymentViews.TransferView.class,
            responseCode = "202",
            responseDescription = "The transfer as it was accepted")
    @APIResponse(responseCode = "404", description = "faucet-off")
    @APIResponse(
            responseCode = "422",
            description = "insufficient-funds, transfer-limit, day-limit, approval-needed, idempotency-key-reused")
    @APIResponse(responseCode = "423", description = "locked")
    @APIResponse(responseCode = "429", description = "faucet-client-limit or faucet-recipient-limit")
    @RecoveryNeeds({COMPLETE_HISTORY, NEXT_NONCE, REFUSAL})
    public Response requestCoins(
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @RequestKey @Nullable String key,
            @NotNull PaymentBodies.NewDrip body) {
        String prefix = nodes.requireNetwork().addressPrefix();
        Wallet wallet = faucet.requireWallet();
        PaymentBodies.NewTransfer drip = PaymentBodies.NewTransfer.of(body.address(), body.amount(), body.coins());
        String client = caller.actor();
        return responses.of(keyed.transfer(wallet, 0, key, () -> reader.hash(drip), () -> {
            PublicKey recipient = RequestReader.address(body.address(), "address", prefix);
            Amount amount = RequestReader.amount(body.amount(), body.coins());
            return new TransferSubmitter.Result.Accepted(faucet.send(
                    client,
                    recipient,
                    amount,
                    key,
                    () -> reader.transfer(wallet, drip, key, client).noted(RequestNote.NONE.tracedBy(trace.id()))));
        }));
    }
}
