package dev.rensa.wallet.api.wallet;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.Presenter;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.policy.AssetLimits;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.PolicyStore;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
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
    private final AssetLookup assets;
    private final Presenter presenter;
    private final AuditLog audit;
    private final Caller caller;

    PolicyResource(
            WalletLookup lookup,
            AssetLookup assets,
            PolicyStore policies,
            Presenter presenter,
            AuditLog audit,
            Caller caller) {
        this.lookup = lookup;
        this.assets = assets;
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
    @RecoveryNeeds({})
    public PolicyViews.PolicyView getPolicy(
            @PathParam("id") String id,
            @QueryParam("asset")
                    @Pattern(regexp = AssetLookup.ALL)
                    @Schema(description = "`all` shows the limits of the coin among `assets`, and not in mon")
                    @Nullable
                    String asset) {
        Policy policy = current(lookup.wallet(id));
        return asset == null ? view(policy) : viewWithCoin(policy);
    }

    @PUT
    @RolesAllowed("admin")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Replaces the policy of a wallet; it applies to all later requests")
    @APIResponse(responseCode = "200", description = "The policy")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @APIResponse(responseCode = "409", description = "permits-everybody or no-assets")
    @APIResponse(responseCode = "422", description = "unknown-asset")
    @RecoveryNeeds({})
    public PolicyViews.PolicyView putPolicy(
            @PathParam("id") String id,
            @QueryParam("unlimited")
                    @DefaultValue("false")
                    @Schema(description = "Confirms that the wallet may use every asset once its last one is removed")
                    boolean unlimited,
            @NotNull @Valid PolicyViews.PolicyView body) {
        Wallet wallet = lookup.wallet(id);
        Policy former = current(wallet);
        requireNoOpening(former, body.recipients());
        PolicyViews.PolicyView given = body.withCoinInMon(name -> !isKnown(name, former) && assets.isCoin(name));
        List<PolicyViews.AssetLimitsView> entries = given.assets();
        Policy coins = new Policy(
                given.maxTransfer(),
                given.maxDay(),
                given.approvalAbove(),
                recipients(given.recipients()),
                former.assets());
        Policy policy = entries == null ? coins : coins.withAssets(limits(entries, former));
        if (!policy.isLimited() && !former.assets().isEmpty() && !unlimited) {
            throw new ProblemException(
                    WalletProblem.PERMITS_EVERYBODY,
                    "without its last asset this policy would permit every asset without a limit: add ?unlimited=true"
                            + " if you want that, or set the asset's `maxTransfer` to 0 to permit none");
        }
        audit.apply(caller.actor(), "policy-set", describe(wallet, policy), () -> {
            if (entries == null) {
                policies.saveKeepingAssets(wallet.id().value(), policy);
            } else {
                policies.save(wallet.id().value(), policy);
            }
        });
        return given.equals(body) ? view(policy) : viewWithCoin(policy);
    }

    private Policy current(Wallet wallet) {
        return policies.find(wallet.id().value()).orElse(Policy.NONE);
    }

    private static String describe(Wallet wallet, Policy policy) {
        return "wallet " + wallet.id() + ": maxTransfer " + policy.maxTransfer() + ", maxDay " + policy.maxDay()
                + ", approvalAbove " + policy.approvalAbove() + ", "
                + policy.recipients().size() + " recipients"
                + views(policy).stream()
                        .map(each -> "; " + each.symbol() + ": maxTransfer " + each.maxTransfer() + ", maxDay "
                                + each.maxDay() + ", approvalAbove " + each.approvalAbove())
                        .collect(Collectors.joining());
    }

    /** A user who removes the last recipient may mean nobody, but an empty list allows everybody. */
    private static void requireNoOpening(Policy former, @Nullable List<String> recipients) {
        if (recipients != null && recipients.isEmpty() && !former.recipients().isEmpty()) {
            throw new ProblemException(
                    WalletProblem.PERMITS_EVERYBODY,
                    "without its last recipient this policy would permit payments to everybody: leave `recipients` out if"
                            + " you want that, or set `maxTransfer` to 0 to permit none");
        }
    }

    private List<AssetLimits> limits(List<PolicyViews.AssetLimitsView> entries, Policy former) {
        Map<AssetId, AssetLimits> limits = new HashMap<>();
        for (PolicyViews.AssetLimitsView entry : entries) {
            AssetDefinition asset = definition(entry.asset(), former);
            if (limits.put(asset.id(), entry.toLimits(asset)) != null) {
                throw ProblemException.malformed("`assets` names " + asset.symbol() + " twice");
            }
        }
        return List.copyOf(limits.values());
    }

    private static boolean isKnown(String name, Policy former) {
        return former.assets().keySet().stream().anyMatch(id -> id.toHex().equalsIgnoreCase(name));
    }

    /** An id that the policy has already needs no node, so limits can be lowered at any time. */
    private AssetDefinition definition(String name, Policy former) {
        return former.assets().entrySet().stream()
                .filter(entry -> entry.getKey().toHex().equalsIgnoreCase(name))
                .map(entry -> entry.getValue().definition())
                .findFirst()
                .orElseGet(() -> {
                    assets.requireAssets();
                    return assets.named(name);
                });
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
                policy.recipients().stream().map(presenter::address).sorted().toList(),
                policy.assets().isEmpty() ? null : views(policy));
    }

    private PolicyViews.PolicyView viewWithCoin(Policy policy) {
        return view(policy).withCoinAmongAssets(presenter.coinName());
    }

    private static List<PolicyViews.AssetLimitsView> views(Policy policy) {
        return policy.assets().values().stream()
                .sorted(Comparator.comparing(limits -> limits.definition().symbol()))
                .map(PolicyViews.AssetLimitsView::of)
                .toList();
    }
}
