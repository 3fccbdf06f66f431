package dev.rensa.wallet.api.admin;

import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.key.MasterSecret;
import dev.rensa.wallet.key.Vault;
import dev.rensa.wallet.key.WrongSecretException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Locks and unlocks the vault, and changes its passphrase. */
@Path("/vault")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "vault")
public class VaultResource {

    private final Vault vault;
    private final AuditLog audit;
    private final Caller caller;

    public VaultResource(Vault vault, AuditLog audit, Caller caller) {
        this.vault = vault;
        this.audit = audit;
        this.caller = caller;
    }

    @GET
    @Consumes(MediaType.WILDCARD)
    @RolesAllowed("reader")
    @Operation(summary = "Returns the state of the vault")
    @RecoveryNeeds({})
    public AdminViews.VaultView getVault() {
        OptionalLong lockAt = vault.lockAtMillis();
        return new AdminViews.VaultView(
                vault.isLocked(), vault.wantsPassphrase(), lockAt.isPresent() ? lockAt.getAsLong() : null);
    }

    @POST
    @Path("lock")
    @Consumes(MediaType.WILDCARD)
    @RolesAllowed("admin")
    @Operation(
            summary = "Locks the vault and wipes its keys from memory. No transfer is accepted or signed "
                    + "until it is unlocked")
    @RecoveryNeeds({})
    public AdminViews.VaultView lockVault() {
        vault.lock();
        audit.add(caller.actor(), "vault-locked", "");
        return getVault();
    }

    @POST
    @Path("unlock")
    @RolesAllowed("admin")
    @Operation(summary = "Unlocks the vault, optionally for a limited time")
    @APIResponse(responseCode = "200", description = "The vault is unlocked")
    @APIResponse(responseCode = "403", description = "wrong-secret")
    @APIResponse(responseCode = "423", description = "locked: another request locked the vault meanwhile")
    @APIResponse(responseCode = "429", description = "too-many-guesses")
    @RecoveryNeeds({})
    public AdminViews.VaultView unlockVault(@NotNull @Valid AdminBodies.Unlock body) {
        Integer seconds = body.seconds();

        Optional<MasterSecret> given = Optional.ofNullable(body.passphrase()).map(MasterSecret::ofPassphrase);
        requireEnough(given);
        traced("vault-unlocked", () -> {
            vault.unlock(given, seconds == null ? null : Duration.ofSeconds(seconds));
            return true;
        });
        try {
            audit.add(caller.actor(), "vault-unlocked", seconds == null ? "" : "for " + seconds + " s");
        } catch (RuntimeException e) {
            vault.lock();
            throw e;
        }
        return getVault();
    }

    @POST
    @Path("passphrase")
    @RolesAllowed("admin")
    @Operation(
            summary = "Changes the passphrase. The previous passphrase or secret file stops working. Also "
                    + "change rensa.wallet.passphrase, or omit it to unlock manually after each start")
    @APIResponse(responseCode = "200", description = "The passphrase was changed")
    @APIResponse(responseCode = "403", description = "wrong-secret")
    @APIResponse(responseCode = "409", description = "changed-meanwhile")
    @APIResponse(responseCode = "429", description = "too-many-guesses")
    @RecoveryNeeds({})
    public AdminViews.VaultView changePassphrase(@NotNull @Valid AdminBodies.NewPassphrase body) {
        Optional<MasterSecret> former = Optional.ofNullable(body.former()).map(MasterSecret::ofPassphrase);
        MasterSecret next = MasterSecret.ofPassphrase(body.passphrase());
        if (vault.wantsPassphrase() && former.isEmpty()) {
            throw ProblemException.malformed("the field `former` is missing: give the current passphrase");
        }
        requireEnough(former);
        Vault.Resealed resealed = traced("passphrase-changed", () -> vault.reseal(former, next));
        if (!audit.apply(caller.actor(), "passphrase-changed", "", () -> vault.install(resealed))) {
            throw new ProblemException(
                    WalletProblem.CHANGED_MEANWHILE,
                    "another request changed the passphrase at the same time: this change was not applied");
        }
        return getVault();
    }

    /** Failed attempts are audited too. */
    private <T> T traced(String action, Supplier<T> attempt) {
        try {
            return attempt.get();
        } catch (WrongSecretException e) {
            audit.add(caller.actor(), "wrong-secret", "not " + action);
            throw e;
        }
    }

    private void requireEnough(Optional<MasterSecret> given) {
        if (given.isPresent() && !vault.wantsPassphrase()) {
            throw ProblemException.malformed("this vault uses a secret file: omit the passphrase");
        }
        if (given.isEmpty() && !vault.opensByItself()) {
            throw ProblemException.malformed("the field `passphrase` is missing: this vault requires it");
        }
    }
}
