package dev.rensa.explorer.api;

import dev.rensa.explorer.api.ChainParameters.HexHash;
import dev.rensa.explorer.api.query.PassportReader;
import dev.rensa.explorer.api.view.PassportInfo;
import dev.rensa.protocol.crypto.TransactionId;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** The transaction passport. */
@Path("/api")
@Produces(MediaType.APPLICATION_JSON)
public class PassportResource {

    private final PassportReader passports;

    PassportResource(PassportReader passports) {
        this.passports = passports;
    }

    @GET
    @Path("tx/{id}/passport")
    @Operation(
            summary =
                    "When each node admitted, mined, lost and dropped a transaction, with reasons; and what nodes say of it now")
    public PassportInfo getPassport(@PathParam("id") @HexHash TransactionId id) {
        return passports.passport(id);
    }
}
