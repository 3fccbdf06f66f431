package dev.rensa.protocol.api;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.concurrent.CompletionStage;

/** Injects faults into the links of a node. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface LabApi {

    /** Whether the lab is enabled, and its active faults. */
    @GET
    @Path("lab")
    LabView lab();

    /** Sets a fault on the link to one node, replacing any earlier fault. An administrative call. */
    @Administrative
    @PUT
    @Path("lab/links/{nodeKey}")
    @Consumes(MediaType.APPLICATION_JSON)
    CompletionStage<LabView> disturbLink(@PathParam("nodeKey") String nodeKey, LinkFaultRequest fault);

    /** The same for many links at once. An administrative call. */
    @Administrative
    @PUT
    @Path("lab/links")
    @Consumes(MediaType.APPLICATION_JSON)
    CompletionStage<LabView> disturbLinks(LinkFaultRequest fault);

    /** Heals the link to one node; does nothing if it has no fault. An administrative call. */
    @Administrative
    @DELETE
    @Path("lab/links/{nodeKey}")
    CompletionStage<LabView> healLink(@PathParam("nodeKey") String nodeKey);

    /** Heals all links. An administrative call. */
    @Administrative
    @DELETE
    @Path("lab/links")
    CompletionStage<LabView> healLinks();
}
