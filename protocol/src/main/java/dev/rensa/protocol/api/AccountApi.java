package dev.rensa.protocol.api;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;

/** Accounts at a node's head, and proofs of their earlier state. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface AccountApi {

    /** State of an account; one that never received anything has balance 0 and next nonce 0. */
    @GET
    @Path("accounts/{address}")
    AccountView account(@PathParam("address") String address);

    /**
     * State of an account at the latest committed checkpoint, checkable with the header that commits to it alone; also
     * of one that does not exist.
     */
    @GET
    @Path("accounts/{address}/proof")
    AccountProofView accountProof(@PathParam("address") String address);
}
