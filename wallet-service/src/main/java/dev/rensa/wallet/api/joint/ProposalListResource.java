package dev.rensa.wallet.api.joint;

import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.wallet.api.caller.Caller;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.joint.JointAccount;
import dev.rensa.wallet.joint.JointAccounts;
import dev.rensa.wallet.joint.ProposalStanding;
import dev.rensa.wallet.joint.ProposalStandings;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The proposals of all joint accounts that the caller may see. */
@Path("/proposals")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "joint accounts")
public class ProposalListResource {

    /** A proposal can have 100 operations. */
    private static final int MAX_PAGE = 100;

    private final JointAccounts accounts;
    private final ProposalStandings standings;
    private final JointReader reader;
    private final JointPresenter presenter;
    private final Caller caller;

    ProposalListResource(
            JointAccounts accounts,
            ProposalStandings standings,
            JointReader reader,
            JointPresenter presenter,
            Caller caller) {
        this.accounts = accounts;
        this.standings = standings;
        this.reader = reader;
        this.presenter = presenter;
        this.caller = caller;
    }

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(summary = "Lists the proposals of joint accounts, newest first")
    @RecoveryNeeds({})
    public JointViews.JointProposalPage listProposals(
            @QueryParam("state")
                    @DefaultValue("open")
                    @Pattern(regexp = "open|ended|all")
                    @Schema(description = "Only open proposals, only the others, or all")
                    String state,
            @QueryParam("wallet") @Schema(description = "Only those of this wallet", minLength = 1) @Nullable
                    String wallet,
            @QueryParam("address")
                    @Schema(description = "Only those of this joint account", pattern = TextFormats.ADDRESS)
                    @Nullable
                    String address,
            @QueryParam("before") @WalletInputs.IdCursor @Nullable String before,
            @QueryParam("limit") @DefaultValue("100") @WalletInputs.PageLimit int limit) {
        PublicKey key = address == null ? null : reader.key(address, "address");
        List<JointAccount> among = accounts.list().stream()
                .filter(account -> caller.scope().permits(account.wallet().value()))
                .filter(account -> wallet == null || account.wallet().value().equals(wallet))
                .filter(account -> key == null || account.key().equals(key))
                .toList();
        int size = Math.min(limit, MAX_PAGE);
        List<ProposalStanding> page =
                standings.page(among, state.equals("all") ? null : state.equals("open"), before, size);
        return new JointViews.JointProposalPage(
                page.stream().map(presenter::proposal).toList(),
                page.size() < size ? null : page.getLast().proposal().place());
    }
}
