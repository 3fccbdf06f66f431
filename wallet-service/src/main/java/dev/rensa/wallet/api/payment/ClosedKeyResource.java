package dev.rensa.wallet.api.payment;

import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.COMPLETE_HISTORY;
import static dev.rensa.wallet.transfer.recovery.RecoveryNeed.REFUSAL;

import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.api.common.WalletInputs;
import dev.rensa.wallet.api.common.WalletInputs.RequestKey;
import dev.rensa.wallet.api.common.WalletLookup;
import dev.rensa.wallet.api.load.Admitted;
import dev.rensa.wallet.api.load.Watched;
import dev.rensa.wallet.api.payment.PaymentViews.ClosedKeyView;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletNumberStore;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PayoutSubmitter;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Attempt;
import dev.rensa.wallet.transfer.Marks;
import dev.rensa.wallet.transfer.RefusalStore;
import dev.rensa.wallet.transfer.recovery.RecoveryNeeds;
import dev.rensa.wallet.transfer.recovery.RecoveryPhase;
import dev.rensa.wallet.transfer.writer.PaidRequests;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/**
 * Gives up a request whose outcome its client does not know:
 *
 * <ol>
 *   <li>Neither the ledger nor the database has the request. A key that only the ledger has paid stays open, because a
 *       repetition must give that payment its record.
 *   <li>The key is closed. Each {@link Attempt} has then committed, or never will.
 *   <li>The database is read again, because an attempt may have committed meanwhile.
 * </ol>
 */
@Path("/wallets/{id}/closed-keys")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "transfers")
@Admitted
@Watched
public class ClosedKeyResource {

    private final WalletLookup lookup;
    private final Nodes nodes;
    private final RefusalStore refusals;
    private final RecoveryPhase phase;
    private final PaidRequests paid;
    private final AccountViews accounts;
    private final KeyRecords records;
    private final WalletNumberStore numbers;

    ClosedKeyResource(
            WalletLookup lookup,
            Nodes nodes,
            RefusalStore refusals,
            RecoveryPhase phase,
            PaidRequests paid,
            AccountViews accounts,
            KeyRecords records,
            WalletNumberStore numbers) {
        this.lookup = lookup;
        this.nodes = nodes;
        this.refusals = refusals;
        this.phase = phase;
        this.paid = paid;
        this.accounts = accounts;
        this.records = records;
        this.numbers = numbers;
    }

    @POST
    @RolesAllowed("spender")
    @Operation(
            summary = "Gives up the request with an Idempotency-Key, unless it is accepted already",
            description =
                    "A transfer, an operation, a hold or a payout of this wallet that arrives with this key later is"
                            + " refused with idempotency-key-closed. The call can be repeated.")
    @APIResponse(responseCode = "200", description = "That nothing is paid, or what the key has made")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    @APIResponse(responseCode = "409", description = "idempotency-key-paid")
    @APIResponse(responseCode = "503", description = "no-node or busy")
    @RecoveryNeeds({COMPLETE_HISTORY, REFUSAL})
    public ClosedKeyView closeKey(
            @PathParam("id") String id,
            @HeaderParam(WalletInputs.IDEMPOTENCY_KEY) @RequestKey @NotNull(message = "`Idempotency-Key` is missing")
                    String key) {
        Wallet wallet = lookup.wallet(id);
        BlockHash network = nodes.requireNetwork().hash();
        return records.find(network, wallet, key).orElseGet(() -> close(network, wallet, key));
    }

    private ClosedKeyView close(BlockHash network, Wallet wallet, String key) {
        phase.require(phase::knowsAllTransactions);
        if (numbers.load().accountsAfter() != null) {
            throw new ProblemException(
                    WalletProblem.BUSY,
                    "the wallet still searches for accounts that a loss of data has taken: repeat this");
        }
        if (!wallet.watchOnly() && isInLedger(network, wallet, key)) {
            throw new ProblemException(
                    WalletProblem.IDEMPOTENCY_KEY_PAID,
                    "the ledger has paid this request or a part of it, and the wallet has lost its record: repeat the"
                            + " request, which pays nothing twice");
        }
        if (!refusals.close(Attempt.requestOf(KeyedPayments.nameOfTransfer(wallet, key)))
                || !refusals.close(Attempt.requestOf(KeyedPayments.nameOfPayout(wallet, key)))) {
            throw new ProblemException(
                    WalletProblem.BUSY, "a request with this key is being decided just now: repeat this");
        }
        records.endExpiredApproval(network, wallet, key);
        Optional<ClosedKeyView> accepted = records.find(network, wallet, key);
        // A failover may have lost a commit meanwhile.
        phase.requireNow(accepted.isPresent() || phase.knowsAllTransactions());
        return accepted.orElseGet(() -> new ClosedKeyView(true, null, null, null));
    }

    /** The call names no account, so it asks about each. */
    private boolean isInLedger(BlockHash network, Wallet wallet, String key) {
        List<Hash> marks = new ArrayList<>(PayoutSubmitter.firstMarks(wallet.id(), key));
        marks.add(Marks.ofKey(wallet.id(), key));
        return wallet.accounts().stream()
                .anyMatch(account -> paid.hasMarked(network, account, marks, accounts.get(account.key())));
    }
}
