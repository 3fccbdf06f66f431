package dev.rensa.wallet.api.payment;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.received.ReceivedStore;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The search through older blocks for payments to newly added accounts. */
@Path("/received/search")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "received")
public class SearchResource {

    private final Nodes nodes;
    private final ReceivedStore store;

    SearchResource(Nodes nodes, ReceivedStore store) {
        this.nodes = nodes;
        this.store = store;
    }

    @GET
    @RolesAllowed("reader")
    @Operation(summary = "Returns the progress of the search through older blocks")
    @RecoveryNeeds({})
    public ReceivedViews.SearchView getSearch() {
        return view(nodes.requireNetwork().hash());
    }

    @POST
    @RolesAllowed("admin")
    @Operation(
            summary = "Starts or restarts a search through all older blocks for received payments",
            description = "The search starts automatically after a mnemonic or addresses are imported. Start it "
                    + "after adding an account that was used elsewhere. Final payments that it finds are "
                    + "listed but cause no events.")
    @APIResponseSchema(
            value = ReceivedViews.SearchView.class,
            responseCode = "202",
            responseDescription = "The search has started")
    @APIResponse(responseCode = "503", description = "no-node")
    @RecoveryNeeds({})
    public Response startSearch() {
        BlockHash network = nodes.requireNetwork().hash();
        store.requestSearch(network);
        return Response.accepted(view(network)).build();
    }

    private ReceivedViews.SearchView view(BlockHash network) {
        return store.search(network)
                .map(search -> new ReceivedViews.SearchView(
                        true, search.nextHeight(), search.endHeight(), search.lastUnreadable(nodes.missingUpTo())))
                .orElseGet(() -> new ReceivedViews.SearchView(false, null, null, null));
    }
}
