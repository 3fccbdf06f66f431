package dev.rensa.wallet.api;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.request.RequestReader;
import dev.rensa.wallet.api.request.WalletLookup;
import dev.rensa.wallet.api.view.PolicyViews;
import dev.rensa.wallet.api.view.Presenter;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.PolicyStore;
import dev.rensa.wallet.problem.WalletProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Reads and sets a wallet's spending policy. */
@Path("/wallets/{id}/policy")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "policies")
public class PolicyResource {

    private final PolicyStore policies;
    private final WalletLookup lookup;
    private final Presenter presenter;
    private final AuditLog audit;
    private final Caller caller;

    PolicyResource(WalletLookup lookup, PolicyStore policies, Presenter presenter, AuditLog audit, Caller caller) {
        this.lookup = lookup;
        this.policies = policies;
        this.presenter = presenter;
        this.audit = audit;
        this.caller = caller;
    }

    @GET
    @RolesAllowed("reader")
    @Operation(summary = "Returns the policy of a wallet")
    @APIResponse(responseCode = "200", description = "The policy")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    public PolicyViews.PolicyView getPolicy(@PathParam("id") String id) {
        return view(policies.find(lookup.wallet(id).id().value()).orElse(Policy.NONE));
    }

    @PUT
    @RolesAllowed("admin")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Replaces the policy of a wallet; it applies to all later requests")
    @APIResponse(responseCode = "200", description = "The policy")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @APIResponse(responseCode = "409", description = "permits-everybody")
    public PolicyViews.PolicyView putPolicy(@PathParam("id") String id, @NotNull @Valid PolicyViews.PolicyView body) {
        Wallet wallet = lookup.wallet(id);
        requireNoOpening(wallet, body.recipients());
        Policy policy =
                new Policy(body.maxTransfer(), body.maxDay(), body.approvalAbove(), recipients(body.recipients()));
        audit.order(
                caller.actor(),
                "policy-set",
                "wallet " + wallet.id() + ": maxTransfer " + policy.maxTransfer() + ", maxDay " + policy.maxDay()
                        + ", approvalAbove " + policy.approvalAbove() + ", "
                        + policy.recipients().size()
                        + " recipients",
                () -> policies.save(wallet.id().value(), policy));
        return view(policy);
    }

    /** A user who removes the last recipient may mean nobody, but an empty list allows everybody. */
    private void requireNoOpening(Wallet wallet, @Nullable List<String> recipients) {
        if (recipients != null
                && recipients.isEmpty()
                && policies.find(wallet.id().value()).stream()
                        .anyMatch(former -> !former.recipients().isEmpty())) {
            throw new ProblemException(
                    WalletProblem.PERMITS_EVERYBODY,
                    "without its last recipient this policy would permit payments to everybody: leave `recipients` out if"
                            + " you want that, or set `maxTransfer` to 0 to permit none");
        }
    }

    private Set<PublicKey> recipients(@Nullable List<String> addresses) {
        if (addresses == null) {
            return Set.of();
        }

        Set<PublicKey> keys = new HashSet<>();
        for (String address : addresses) {
            keys.add(RequestReader.address(address, "recipients", presenter.prefix()));
        }
        return keys;
    }

    private PolicyViews.PolicyView view(Policy policy) {
        return new PolicyViews.PolicyView(
                policy.maxTransfer(),
                policy.maxDay(),
                policy.approvalAbove(),
                policy.recipients().stream().map(presenter::address).sorted().toList());
    }
}
