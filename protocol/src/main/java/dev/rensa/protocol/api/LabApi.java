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

/** Disturbs the links of a node on purpose. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface LabApi {

    /** Whether the lab is enabled, and its active faults. */
    @GET
    @Path("lab")
    LabView lab();

    /** Disturbs the link to one node, in place of what disturbed it before. An administrative call. */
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

    /** Heals the link to one node; harmless if nothing disturbs it. An administrative call. */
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
