package dev.rensa.wallet.api;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.request.WalletInputs.AccountIndex;
import dev.rensa.wallet.api.request.WalletInputs.PageCursor;
import dev.rensa.wallet.api.request.WalletInputs.PageLimit;
import dev.rensa.wallet.api.request.WalletLookup;
import dev.rensa.wallet.api.view.Presenter;
import dev.rensa.wallet.api.view.ReceivedViews;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.received.ReceivedStore;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The received payments of a wallet. */
@Path("/wallets/{id}/received")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@RolesAllowed("reader")
@Tag(name = "received")
public class ReceivedResource {

    private final WalletLookup lookup;
    private final Nodes nodes;
    private final ReceivedStore store;
    private final Presenter presenter;

    ReceivedResource(WalletLookup lookup, Nodes nodes, ReceivedStore store, Presenter presenter) {
        this.lookup = lookup;
        this.nodes = nodes;
        this.store = store;
        this.presenter = presenter;
    }

    @GET
    @Compressed
    @Operation(
            summary = "Lists a wallet's received payments on the current network, highest block first",
            description = "Lists payments and mining rewards since the account was added. `account` selects one "
                    + "account. Self-payments are omitted. If its block is abandoned, a payment is undone and"
                    + " has the state `orphaned`. It is `mined` again when another block includes it.")
    @APIResponse(responseCode = "200", description = "A page")
    @APIResponse(responseCode = "404", description = "unknown-wallet, unknown-account or unknown-payment")
    public ReceivedViews.ReceivedPage listReceived(
            @PathParam("id") String id,
            @QueryParam("account") @AccountIndex @Nullable Integer account,
            @QueryParam("before") @PageCursor @Nullable String before,
            @QueryParam("limit") @DefaultValue("50") @PageLimit int limit) {
        Wallet wallet = lookup.wallet(id);
        PublicKey key =
                account == null ? null : WalletLookup.account(wallet, account).key();
        BlockHash network = nodes.requireNetwork().hash();
        List<ReceivedPayment> page =
                store.list(network, wallet.id(), key, before == null ? null : find(network, wallet, before), limit);
        return new ReceivedViews.ReceivedPage(
                page.stream().map(presenter::received).toList(),
                page.size() < limit ? null : page.getLast().id().toHex());
    }

    @GET
    @Compressed
    @Path("{paymentId}")
    @Operation(summary = "Returns a received payment by transaction id, or a reward by block hash")
    @APIResponse(responseCode = "200", description = "The payment")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-payment")
    public ReceivedViews.ReceivedView getReceived(
            @PathParam("id") String id, @PathParam("paymentId") String paymentId) {
        Wallet wallet = lookup.wallet(id);
        return presenter.received(find(nodes.requireNetwork().hash(), wallet, paymentId));
    }

    private ReceivedPayment find(BlockHash network, Wallet wallet, String id) {
        try {
            return store.find(network, wallet.id(), Hash.fromHex(id)).orElseThrow(ReceivedResource::unknown);
        } catch (IllegalArgumentException e) {
            throw unknown();
        }
    }

    private static ProblemException unknown() {
        return new ProblemException(
                WalletProblem.UNKNOWN_PAYMENT,
                "this wallet has received no payment with this id: see GET /wallets/{id}/received");
    }
}
