package dev.rensa.wallet.api.admin;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetFlag;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.KeyRing;
import dev.rensa.wallet.access.Role;
import dev.rensa.wallet.access.Till;
import dev.rensa.wallet.access.WalletScope;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.AssetLookup;
import dev.rensa.wallet.api.common.PublicUrl;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Creates, lists and revokes API keys. */
@Path("/keys")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@RolesAllowed("admin")
@Tag(name = "access")
public class KeyResource {

    private final KeyRing ring;
    private final WalletLookup lookup;
    private final AssetLookup assets;
    private final Caller caller;
    private final PublicUrl publicUrl;

    KeyResource(KeyRing ring, WalletLookup lookup, AssetLookup assets, Caller caller, PublicUrl publicUrl) {
        this.assets = assets;
        this.lookup = lookup;
        this.ring = ring;
        this.caller = caller;
        this.publicUrl = publicUrl;
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary =
                    "Creates an API key and returns its secret once. After the first key, every call needs " + "a key")
    @APIResponseSchema(
            value = AdminViews.KeyView.class,
            responseCode = "201",
            responseDescription = "The key with its secret")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @APIResponse(
            responseCode = "409",
            description = "first-key-must-be-admin, reserved-name, too-many-keys or no-assets")
    @APIResponse(responseCode = "422", description = "unknown-asset")
    @RecoveryNeeds({})
    public Response createKey(@NotNull @Valid AdminBodies.NewKey body) {
        KeyRing.Created created = create(body);
        return Response.status(Response.Status.CREATED)
                .entity(AdminViews.KeyView.of(created.key(), created.secret(), publicUrl))
                .build();
    }

    private KeyRing.Created create(AdminBodies.NewKey body) {
        Role role = Role.ofCode(body.role()).orElseThrow();
        String name = body.name().strip();
        boolean isTill = body.shop() != null || body.assets() != null;
        List<String> admits = body.admits();
        if (admits == null) {
            return isTill
                    ? ring.create(name, till(role, body), caller.actor())
                    : ring.create(name, role, scope(body), caller.actor());
        }
        if (role != Role.ENROLLER || isTill || body.wallets() != null) {
            throw ProblemException.malformed(
                    "only an enroller's key has `admits`, and it has no `wallets`, `shop` or `assets`");
        }
        assets.requireAssets();
        return ring.createEnroller(
                name, admits.stream().map(this::ofMembers).distinct().toList(), caller.actor());
    }

    private AssetId ofMembers(String name) {
        AssetDefinition asset = assets.named(name);
        if (!asset.is(AssetFlag.MEMBERS_ONLY)) {
            throw ProblemException.malformed("anybody may hold " + asset.symbol() + ": leave it out of `admits`");
        }
        return asset.id();
    }

    private WalletScope scope(AdminBodies.NewKey body) {
        List<String> wallets = Objects.requireNonNullElse(body.wallets(), List.of());
        return new WalletScope(
                wallets.stream().map(id -> lookup.wallet(id).id().value()).collect(Collectors.toSet()));
    }

    private Till till(Role role, AdminBodies.NewKey body) {
        if (role != Role.TILL || body.shop() == null || body.assets() == null || body.wallets() != null) {
            throw ProblemException.malformed(
                    "a till's key needs both `shop` and `assets` and has no `wallets`; other keys have neither");
        }
        Wallet shop = lookup.wallet(body.shop());
        assets.requireAssets();
        List<Till.Allowance> allowances =
                body.assets().stream().map(this::allowance).toList();
        if (allowances.stream().map(Till.Allowance::definition).distinct().count() < allowances.size()) {
            throw ProblemException.malformed("`assets` names an asset twice");
        }
        return new Till(shop.id().value(), shop.accounts().getFirst().key(), allowances);
    }

    private Till.Allowance allowance(AdminBodies.NewTillAsset entry) {
        AssetDefinition asset = assets.named(entry.asset());
        return new Till.Allowance(
                asset,
                RequestReader.quantity(
                        Objects.requireNonNullElse(entry.maxCharge(), Till.Allowance.DEFAULT_CHARGE),
                        "maxCharge",
                        asset),
                RequestReader.quantity(
                        Objects.requireNonNullElse(entry.maxEarn(), Till.Allowance.DEFAULT_EARN), "maxEarn", asset));
    }

    @GET
    @Operation(summary = "Lists active and revoked API keys without their secrets, oldest first")
    @RecoveryNeeds({})
    public AdminViews.KeyList listKeys() {
        return new AdminViews.KeyList(ring.list().stream()
                .map(key -> AdminViews.KeyView.of(key, null, publicUrl))
                .toList());
    }

    @DELETE
    @Path("{keyId}")
    @Operation(summary = "Permanently revokes an API key")
    @APIResponse(responseCode = "204", description = "The key was revoked")
    @APIResponse(responseCode = "404", description = "unknown-key")
    @APIResponse(responseCode = "409", description = "last-admin-key")
    @RecoveryNeeds({})
    public Response revokeKey(@PathParam("keyId") String keyId) {
        if (!ring.revoke(keyId, caller.actor())) {
            throw new ProblemException(
                    WalletProblem.UNKNOWN_KEY, "there is no active key with this id: GET /keys lists them");
        }
        return Response.noContent().build();
    }
}
