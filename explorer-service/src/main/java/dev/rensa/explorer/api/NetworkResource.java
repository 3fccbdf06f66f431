package dev.rensa.explorer.api;

import dev.rensa.explorer.api.query.NetworkReader;
import dev.rensa.explorer.api.query.PeerReader;
import dev.rensa.explorer.api.query.Search;
import dev.rensa.explorer.api.view.AgreementInfo;
import dev.rensa.explorer.api.view.MempoolInfo;
import dev.rensa.explorer.api.view.NodeInfo;
import dev.rensa.explorer.api.view.OtherNodeInfo;
import dev.rensa.explorer.api.view.SearchInfo;
import dev.rensa.explorer.api.view.StatusInfo;
import dev.rensa.explorer.api.view.TreeInfo;
import dev.rensa.explorer.link.Link;
import dev.rensa.explorer.link.LinkRegistry;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** Serves the view of each node and comparisons between the views. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class NetworkResource {

    private final NetworkReader network;
    private final Search search;
    private final LinkRegistry links;
    private final PeerReader peers;

    NetworkResource(NetworkReader network, Search search, LinkRegistry links, PeerReader peers) {
        this.network = network;
        this.search = search;
        this.links = links;
        this.peers = peers;
    }

    @GET
    @Path("nodes")
    @Operation(summary = "Every node known, reachable or not and why")
    public List<NodeInfo> listNodes() {
        return network.nodes();
    }

    @GET
    @Path("peers")
    @Operation(summary = "The other nodes, as the asked nodes report them")
    public List<OtherNodeInfo> listPeers() {
        return peers.others();
    }

    @GET
    @Path("links")
    @Operation(summary = "Who is connected to whom, as the nodes say; each connection once")
    public List<Link> listLinks() {
        return links.links();
    }

    @GET
    @Path("tree")
    @Operation(summary = "The recent blocks of all nodes, on all branches")
    public TreeInfo getTree(
            @Parameter(description = "Number of newest heights; all if absent")
                    @QueryParam("heights")
                    @Min(1)
                    @Max(200)
                    @Nullable
                    Integer heights) {
        return heights == null ? network.tree() : network.tree(heights);
    }

    @GET
    @Path("agreement")
    @Operation(summary = "Whether the nodes agree on one chain, and where they part")
    public AgreementInfo getAgreement() {
        return network.agreement();
    }

    @GET
    @Path("mempool")
    @Operation(summary = "The waiting transactions of the best node")
    public MempoolInfo getMempool() {
        return network.mempool();
    }

    @GET
    @Path("search")
    @Operation(summary = "Finds blocks, transactions, accounts, assets and nodes")
    public SearchInfo search(
            @Parameter(required = true, schema = @Schema(type = SchemaType.STRING, minLength = 1, maxLength = 200))
                    @QueryParam("q")
                    @Nullable
                    String query,
            @QueryParam("after") @Schema(pattern = "^[0-9]{1,18}$") @Nullable String after) {
        return search.search(query, after);
    }

    @GET
    @Path("status")
    @Operation(summary = "The explorer itself: which network, how far the index is")
    public StatusInfo getStatus() {
        return network.status();
    }
}
