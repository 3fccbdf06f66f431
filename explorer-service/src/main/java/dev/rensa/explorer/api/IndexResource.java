package dev.rensa.explorer.api;

import dev.rensa.explorer.api.query.NetworkReader;
import dev.rensa.explorer.api.view.StatusInfo;
import dev.rensa.explorer.index.ChainIndexer;
import dev.rensa.protocol.api.route.Administrative;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The index itself: how far it is, and rebuilding it. */
@Path("/api/index")
@Produces(MediaType.APPLICATION_JSON)
public class IndexResource {

    private final NetworkReader network;
    private final ChainIndexer indexer;

    IndexResource(NetworkReader network, ChainIndexer indexer) {
        this.network = network;
        this.indexer = indexer;
    }

    @GET
    @Operation(summary = "How far the index is, and how fast it advances")
    public StatusInfo.IndexInfo getIndex() {
        return network.index();
    }

    @POST
    @Path("rebuild")
    @Operation(summary = "Throws the index away and rebuilds it from the nodes")
    @APIResponseSchema(value = StatusInfo.IndexInfo.class, responseCode = "202")
    @Administrative
    public Response rebuildIndex(
            @Parameter(description = "true begins at a checkpoint if no node has the next block")
                    @QueryParam("deleteHistory")
                    @DefaultValue("false")
                    boolean deleteHistory) {
        if (deleteHistory) {
            indexer.rebuildEvenWithoutHistory();
        } else {
            indexer.rebuild();
        }
        return Response.accepted(network.index()).build();
    }
}
