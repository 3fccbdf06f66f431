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

    /** Every node known, reachable or not and why. */
    @GET
    @Path("nodes")
    public List<NodeInfo> listNodes() {
        return network.nodes();
    }

    /** The other nodes, as the asked nodes report them. */
    @GET
    @Path("peers")
    public List<OtherNodeInfo> listPeers() {
        return peers.others();
    }

    /** Who is connected to whom, as the nodes say; each connection once. */
    @GET
    @Path("links")
    public List<Link> listLinks() {
        return links.links();
    }

    /** The recent blocks of all nodes, on all branches. */
    @GET
    @Path("tree")
    public TreeInfo getTree(
            @Parameter(description = "Number of newest heights; all if absent")
                    @QueryParam("heights")
                    @Min(1)
                    @Max(200)
                    @Nullable
                    Integer heights) {
        return heights == null ? network.tree() : network.tree(heights);
    }

    /** Whether the nodes agree on one chain, and where they part. */
    @GET
    @Path("agreement")
    public AgreementInfo getAgreement() {
        return network.agreement();
    }

    /** Returns the mempool. */
    @GET
    @Path("mempool")
    public MempoolInfo getMempool() {
        return network.mempool();
    }

    /** Looks for a height, a hash or its beginning, a transaction id, an address, a node. */
    @GET
    @Path("search")
    public SearchInfo search(
            @Parameter(required = true, schema = @Schema(type = SchemaType.STRING, minLength = 1, maxLength = 200))
                    @QueryParam("q")
                    @Nullable
                    String query) {
        return search.search(query);
    }

    /** The explorer itself: which network, how far the index is. */
    @GET
    @Path("status")
    public StatusInfo getStatus() {
        return network.status();
    }
}
