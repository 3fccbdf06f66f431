package dev.rensa.wallet.api.joint;

import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.joint.ProposalSigning;
import dev.rensa.wallet.joint.ProposalStanding;
import dev.rensa.wallet.joint.ProposalStandings;
import dev.rensa.wallet.joint.Proposer;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Base64;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** A person's decisions about one proposal. The path has the digest, so nobody signs anything but what was shown. */
@Path("/wallets/{id}/proposals/{digest}")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "joint accounts")
public class ProposalResource {

    private static final String UNKNOWN = "unknown-wallet or unknown-proposal";
    private static final String UNSIGNABLE = "proposal-ended, proposal-late or not-signable";

    private final WalletLookup wallets;
    private final ProposalStandings standings;
    private final ProposalSigning signing;
    private final Proposer proposer;
    private final JointPresenter presenter;
    private final ProposalResponses responses;
    private final Caller caller;

    ProposalResource(
            WalletLookup wallets,
            ProposalStandings standings,
            ProposalSigning signing,
            Proposer proposer,
            JointPresenter presenter,
            ProposalResponses responses,
            Caller caller) {
        this.wallets = wallets;
        this.standings = standings;
        this.signing = signing;
        this.proposer = proposer;
        this.presenter = presenter;
        this.responses = responses;
        this.caller = caller;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Returns a proposal, decoded from the bytes that its signers sign")
    @APIResponse(responseCode = "200", description = "The proposal")
    @APIResponse(responseCode = "404", description = UNKNOWN)
    @RecoveryNeeds({})
    public JointViews.JointProposalView getProposal(@PathParam("id") String id, @PathParam("digest") String digest) {
        return presenter.proposal(find(id, digest));
    }

    @POST
    @Path("sign")
    @RolesAllowed("approver")
    @Operation(summary = "Signs a proposal with the wallet's key. The last signature submits it")
    @APIResponse(responseCode = "200", description = "The proposal")
    @APIResponse(responseCode = "404", description = UNKNOWN)
    @APIResponse(responseCode = "409", description = "not-a-signer, " + UNSIGNABLE)
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public JointViews.JointProposalView signProposal(@PathParam("id") String id, @PathParam("digest") String digest) {
        signing.sign(find(id, digest), false, caller.actor());
        return getProposal(id, digest);
    }

    @POST
    @Path("decline")
    @RolesAllowed("approver")
    @Operation(summary = "Signs the cancellation of a proposal's nonce with the wallet's key")
    @APIResponse(responseCode = "200", description = "The proposal")
    @APIResponse(responseCode = "404", description = UNKNOWN)
    @APIResponse(responseCode = "409", description = "not-a-signer, proposal-ended or not-signable")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public JointViews.JointProposalView declineProposal(
            @PathParam("id") String id, @PathParam("digest") String digest) {
        signing.sign(find(id, digest), true, caller.actor());
        return getProposal(id, digest);
    }

    @GET
    @Path("digest.bin")
    @Produces(MediaType.APPLICATION_OCTET_STREAM)
    @RolesAllowed("reader")
    @Operation(summary = "Returns the 32 bytes that an HSM signs")
    @APIResponse(responseCode = "200", description = "The digest. The device must not hash it again")
    @APIResponse(responseCode = "404", description = UNKNOWN)
    @APIResponse(responseCode = "409", description = UNSIGNABLE)
    @RecoveryNeeds({})
    public Response getProposalDigest(
            @PathParam("id") String id,
            @PathParam("digest") String digest,
            @QueryParam("declines")
                    @DefaultValue("false")
                    @Schema(description = "The digest of its cancellation instead")
                    boolean declines) {
        return Response.ok(
                        ProposalSigning.digestToSign(find(id, digest), declines).toBytes())
                .build();
    }

    @POST
    @Path("signatures")
    @RolesAllowed("approver")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Adds a signature that an HSM, a key service or OpenSSL has made")
    @APIResponse(responseCode = "200", description = "The proposal")
    @APIResponse(responseCode = "404", description = UNKNOWN)
    @APIResponse(responseCode = "409", description = UNSIGNABLE)
    @APIResponse(responseCode = "422", description = "unreadable-signature or wrong-signature")
    @RecoveryNeeds({})
    public JointViews.JointProposalView attachSignature(
            @PathParam("id") String id,
            @PathParam("digest") String digest,
            @NotNull @Valid JointBodies.NewSignature body) {
        signing.attach(find(id, digest), Boolean.TRUE.equals(body.declines()), decode(body.file()), caller.actor());
        return getProposal(id, digest);
    }

    @POST
    @Path("discard")
    @RolesAllowed("approver")
    @Operation(summary = "Drops a proposal that no present signer has signed, and that no other member knows")
    @APIResponse(responseCode = "200", description = "The discarded proposal")
    @APIResponse(responseCode = "404", description = UNKNOWN)
    @APIResponse(responseCode = "409", description = "proposal-shared or proposal-ended")
    @RecoveryNeeds({})
    public JointViews.JointProposalView discardProposal(
            @PathParam("id") String id, @PathParam("digest") String digest) {
        signing.discard(find(id, digest), caller.actor());
        return getProposal(id, digest);
    }

    @POST
    @Path("repeat")
    @RolesAllowed("approver")
    @Operation(summary = "Proposes again what has lost to a rival or to a change of the signers, and signs it")
    @APIResponseSchema(
            value = JointViews.JointProposalView.class,
            responseCode = "201",
            responseDescription = "The new proposal")
    @APIResponse(responseCode = "404", description = UNKNOWN)
    @APIResponse(responseCode = "409", description = "not-repeatable or too-many-proposals")
    @APIResponse(
            responseCode = "422",
            description = "insufficient-funds, expired, idempotency-key-reused, or a rule of the asset")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public Response repeatProposal(
            @PathParam("id") String id,
            @PathParam("digest") String digest,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @WalletInputs.RequestKey @Nullable String key) {
        ProposalStanding ended = find(id, digest);
        String content = "repeat " + ended.proposal().digest().toHex();
        return responses.of(
                ended.account().wallet(), proposer.repeat(ended, new Proposer.Request(caller.actor(), key, content)));
    }

    private ProposalStanding find(String id, String digest) {
        WalletId wallet = wallets.wallet(id).id();
        if (!digest.matches(TextFormats.HASH)) {
            throw ProposalStandings.unknown();
        }
        return standings.get(wallet, Hash.fromHex(digest));
    }

    private static byte[] decode(String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw ProblemException.malformed("`file` must be base64");
        }
    }
}
