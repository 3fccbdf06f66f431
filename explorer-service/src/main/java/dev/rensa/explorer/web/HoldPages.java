package dev.rensa.explorer.web;

import dev.rensa.explorer.api.query.ChainReader;
import dev.rensa.explorer.api.query.HoldReader;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The page of a hold, and the whole lists of an account's open holds. */
@Path("/")
@Produces(MediaType.TEXT_HTML)
public class HoldPages {

    private static final int PAGE = 50;

    private final PageRenderer desk;
    private final ChainReader chain;
    private final HoldReader holds;

    HoldPages(PageRenderer desk, ChainReader chain, HoldReader holds) {
        this.desk = desk;
        this.chain = chain;
        this.holds = holds;
    }

    @GET
    @Path("hold/{id}")
    public Response hold(@Context HttpServerRequest request, @PathParam("id") String id) {
        return desk.page(request, "", reader -> Pages.hold(holds.hold(id), reader.ages()));
    }

    @GET
    @Path("address/{address}/holds")
    public Response holds(
            @Context HttpServerRequest request,
            @PathParam("address") String address,
            @QueryParam("direction") @Nullable String direction,
            @QueryParam("after") @Nullable String after) {
        return desk.page(
                request,
                "",
                _ -> Pages.holds(
                        chain.requireAddress(address),
                        Objects.requireNonNullElse(direction, "outgoing"),
                        holds.of(address, direction, after, PAGE)));
    }
}
