package dev.rensa.wallet.api.admin;

import dev.rensa.wallet.access.AuditEntry;
import dev.rensa.wallet.access.AuditLog;
import dev.rensa.wallet.api.common.WalletInputs.IdCursor;
import dev.rensa.wallet.api.common.WalletInputs.PageLimit;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The audit log of administrative actions. */
@Path("/audit")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "access")
public class AuditResource {

    private final AuditLog audit;

    public AuditResource(AuditLog audit) {
        this.audit = audit;
    }

    @GET
    @RolesAllowed("admin")
    @Operation(summary = "Lists changes to keys, wallets, policies and the vault, newest first")
    @RecoveryNeeds({})
    public AdminViews.AuditPage listAuditRecords(
            @QueryParam("before") @IdCursor @Nullable String before,
            @QueryParam("limit") @DefaultValue("100") @PageLimit int limit) {
        List<AuditEntry> page = audit.list(before, limit);
        return new AdminViews.AuditPage(
                page.stream().map(AdminViews.AuditView::of).toList(),
                page.size() < limit ? null : page.getLast().id());
    }
}
