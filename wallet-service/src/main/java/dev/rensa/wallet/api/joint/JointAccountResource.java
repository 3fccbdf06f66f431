package dev.rensa.wallet.api.joint;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.joint.JointAccount;
import dev.rensa.wallet.joint.JointAccounts;
import dev.rensa.wallet.joint.Proposer;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The joint accounts of one wallet. */
@Path("/wallets/{id}/joint-accounts")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "joint accounts")
public class JointAccountResource {

    private final JointAccounts accounts;
    private final Proposer proposer;
    private final MemberWallets members;
    private final JointReader reader;
    private final JointPresenter presenter;
    private final ProposalResponses responses;
    private final Caller caller;

    JointAccountResource(
            JointAccounts accounts,
            Proposer proposer,
            MemberWallets members,
            JointReader reader,
            JointPresenter presenter,
            ProposalResponses responses,
            Caller caller) {
        this.accounts = accounts;
        this.proposer = proposer;
        this.members = members;
        this.reader = reader;
        this.presenter = presenter;
        this.responses = responses;
        this.caller = caller;
    }

    @POST
    @RolesAllowed("approver")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Adds a joint account to a wallet. The ledger does not change")
    @APIResponseSchema(
            value = JointViews.JointAccountView.class,
            responseCode = "201",
            responseDescription = "The account")
    @APIResponse(
            responseCode = "200",
            description = "The account, which the wallet has already",
            content = @Content(schema = @Schema(implementation = JointViews.JointAccountView.class)))
    @APIResponse(
            responseCode = "400",
            description = "invalid-signer, invalid-policy, invalid-address or malformed-request")
    @APIResponse(
            responseCode = "409",
            description = "not-a-member, watch-only, rules-too-old, name-taken or too-many-accounts")
    @APIResponse(responseCode = "422", description = "unknown-signers")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public Response addJointAccount(@PathParam("id") String id, @NotNull @Valid JointBodies.NewJointAccount body) {
        JointAccounts.Added added = accounts.add(members.get(id).id(), reader.wanted(body), caller.actor());
        return Response.status(added.isNew() ? Response.Status.CREATED : Response.Status.OK)
                .entity(presenter.account(added.account()))
                .build();
    }

    @GET
    @Path("{address}")
    @RolesAllowed("reader")
    @Operation(summary = "Returns a joint account with its present signers")
    @APIResponse(responseCode = "200", description = "The account")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-joint-account")
    @RecoveryNeeds({})
    public JointViews.JointAccountView getJointAccount(
            @PathParam("id") String id, @PathParam("address") @WalletInputs.RequiredAddress String address) {
        return presenter.account(reader.account(id, address));
    }

    @PATCH
    @Path("{address}")
    @RolesAllowed("approver")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Renames a joint account, or names keys. Only this wallet sees the names")
    @APIResponse(responseCode = "200", description = "The account")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-joint-account")
    @APIResponse(responseCode = "409", description = "name-taken")
    @RecoveryNeeds({})
    public JointViews.JointAccountView nameJointAccount(
            @PathParam("id") String id,
            @PathParam("address") @WalletInputs.RequiredAddress String address,
            @NotNull @Valid JointBodies.NewJointNames body) {
        String name = body.name();
        if (name != null && !WalletInputs.isName(name, Wallet.MAX_LABEL_LENGTH)) {
            throw ProblemException.malformed(
                    "`name` must have 1 to " + Wallet.MAX_LABEL_LENGTH + " characters and no control characters");
        }
        return presenter.account(accounts.rename(
                reader.account(id, address),
                name == null ? null : name.strip(),
                JointReader.names(body.signers()),
                caller.actor()));
    }

    @DELETE
    @Path("{address}")
    @RolesAllowed("approver")
    @Operation(summary = "Removes a joint account and its proposals from a wallet. Its signatures stay valid")
    @APIResponse(responseCode = "204", description = "The account was removed")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-joint-account")
    @RecoveryNeeds({})
    public Response removeJointAccount(
            @PathParam("id") String id, @PathParam("address") @WalletInputs.RequiredAddress String address) {
        accounts.remove(reader.account(id, address), caller.actor());
        return Response.noContent().build();
    }

    @POST
    @Path("{address}/proposals")
    @RolesAllowed("approver")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Proposes a payment or other signers, and signs that if the wallet's key is a signer's")
    @APIResponseSchema(
            value = JointViews.JointProposalView.class,
            responseCode = "201",
            responseDescription = "The proposal")
    @APIResponse(responseCode = "404", description = "unknown-wallet or unknown-joint-account")
    @APIResponse(responseCode = "409", description = "rules-too-old, too-many-proposals or proposed-before")
    @APIResponse(
            responseCode = "422",
            description =
                    "insufficient-funds, unknown-asset, unknown-sender, idempotency-key-reused, or a rule of the asset")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public Response createProposal(
            @PathParam("id") String id,
            @PathParam("address") @WalletInputs.RequiredAddress String address,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @WalletInputs.RequestKey @Nullable String key,
            @NotNull @Valid JointBodies.NewProposal body) {
        JointAccount account = reader.account(id, address);
        Proposer.Request request = new Proposer.Request(caller.actor(), key, JointReader.content(body));
        return responses.of(account.wallet(), proposer.propose(account, request, () -> reader.intent(body)));
    }
}
