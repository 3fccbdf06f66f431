package dev.rensa.wallet.api.asset;

import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The rules of the network, which a client needs to verify receipts. */
@Path("/genesis")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "status")
public class GenesisResource {

    private final Nodes nodes;

    GenesisResource(Nodes nodes) {
        this.nodes = nodes;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Returns the genesis of the network, against which receipts are verified")
    @RecoveryNeeds({})
    public GenesisDocument getGenesis() {
        return GenesisDocument.of(nodes.ask(Node::genesis));
    }
}
