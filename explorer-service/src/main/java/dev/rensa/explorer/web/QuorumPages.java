package dev.rensa.explorer.web;

import dev.rensa.explorer.api.query.NetworkReader;
import dev.rensa.explorer.api.query.ValidatorsReader;
import io.vertx.core.http.HttpServerRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** The validators, and the page that verifies receipts in the browser. */
@Path("/")
@Produces(MediaType.TEXT_HTML)
public class QuorumPages {

    private final PageRenderer desk;
    private final ValidatorsReader validators;
    private final NetworkReader network;

    QuorumPages(PageRenderer desk, ValidatorsReader validators, NetworkReader network) {
        this.desk = desk;
        this.validators = validators;
        this.network = network;
    }

    @GET
    @Path("validators")
    public Response validators(@Context HttpServerRequest request) {
        return desk.page(
                request,
                "validators",
                reader -> Pages.validators(
                        validators.validators(), NetworkPages.calm(network.agreement()), reader.ages()));
    }

    /** Without a network, too: a receipt and a genesis document suffice. */
    @GET
    @Path("verify")
    public Response verify(@Context HttpServerRequest request) {
        return desk.page(request, "verify", _ -> Pages.verify());
    }
}
