package dev.rensa.wallet.api.joint;

import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.joint.JointAccounts;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The joint accounts of all wallets that the caller may see. */
@Path("/joint-accounts")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "joint accounts")
public class JointAccountListResource {

    private final JointAccounts accounts;
    private final JointPresenter presenter;
    private final Caller caller;

    JointAccountListResource(JointAccounts accounts, JointPresenter presenter, Caller caller) {
        this.accounts = accounts;
        this.presenter = presenter;
        this.caller = caller;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Lists the joint accounts of all wallets, sorted by name")
    @RecoveryNeeds({})
    public JointViews.JointAccountList listJointAccounts() {
        return new JointViews.JointAccountList(accounts.list().stream()
                .filter(account -> caller.scope().permits(account.wallet().value()))
                .map(presenter::account)
                .toList());
    }
}
