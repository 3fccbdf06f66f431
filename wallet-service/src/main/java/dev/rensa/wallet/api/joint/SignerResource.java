package dev.rensa.wallet.api.joint;

import dev.rensa.wallet.joint.JointAccounts;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The key with which a wallet signs for joint accounts. */
@Path("/wallets/{id}/signer")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "joint accounts")
public class SignerResource {

    private final JointAccounts accounts;
    private final MemberWallets members;

    SignerResource(JointAccounts accounts, MemberWallets members) {
        this.accounts = accounts;
        this.members = members;
    }

    @GET
    @RolesAllowed("reader")
    @Operation(summary = "Returns the signer line that the other members of a joint account need")
    @APIResponse(responseCode = "200", description = "The public key, which follows from the wallet's recovery words")
    @APIResponse(responseCode = "409", description = "not-a-member or watch-only")
    @APIResponse(responseCode = "423", description = "locked")
    @RecoveryNeeds({})
    public JointViews.WalletSignerView getSigner(@PathParam("id") String id) {
        Wallet wallet = members.get(id);
        String key = accounts.signerOf(wallet.id()).toHex();
        return new JointViews.WalletSignerView(key, MemberWallets.signerName(wallet) + "=" + key);
    }
}
