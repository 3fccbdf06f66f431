package dev.rensa.protocol.api.route;

import dev.rensa.protocol.api.AccountList;
import dev.rensa.protocol.api.AccountProofView;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.NodeParameters.AccountAddress;
import dev.rensa.protocol.api.NodeParameters.AddressList;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** Accounts at a node's head, and proofs of their earlier state. */
@Path("/")
@Produces(MediaType.APPLICATION_JSON)
public interface AccountApi {

    /** An account that never received anything has balance 0 and next nonce 0. */
    @GET
    @Path("accounts/{address}")
    @Operation(summary = "Balance and next nonce of an account, mined and pending")
    AccountView account(@PathParam("address") @AccountAddress String address);

    @GET
    @Path("accounts")
    @Operation(summary = "Balances and next nonces of several accounts")
    AccountList accounts(@QueryParam("addresses") @NotNull @AddressList String addresses);

    /** It also proves that an account does not exist. */
    @GET
    @Path("accounts/{address}/proof")
    @Operation(summary = "An account at the latest committed checkpoint, with a Merkle proof against a header")
    @APIResponse(responseCode = "200")
    @APIResponse(responseCode = "413")
    AccountProofView accountProof(@PathParam("address") @AccountAddress String address);
}
