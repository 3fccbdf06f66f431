package dev.rensa.wallet.api;

import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.money.Amount;
import dev.rensa.wallet.api.request.WalletLookup;
import dev.rensa.wallet.api.view.Presenter;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.PendingTransactions;
import io.quarkus.vertx.http.Compressed;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Payments to a wallet that are not mined yet. They are read from a node and never stored. */
@Path("/wallets/{id}/incoming")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Tag(name = "received")
public class IncomingResource {

    private static final int MAX_LISTED = 100;

    private final WalletLookup lookup;
    private final PendingTransactions pending;
    private final Presenter presenter;

    IncomingResource(WalletLookup lookup, PendingTransactions pending, Presenter presenter) {
        this.lookup = lookup;
        this.pending = pending;
        this.presenter = presenter;
    }

    /** A pending payment. Its id is the id of the transaction, and later of the received payment. */
    record IncomingView(
            String id, int account, String sender, String recipient, long amount, String coins, String memo) {}

    record IncomingList(List<IncomingView> incoming, boolean complete) {}

    @GET
    @Compressed
    @RolesAllowed("reader")
    @Operation(
            summary = "Lists pending payments to a wallet, highest fee first",
            description =
                    "These payments are not mined, and the sender can still replace them. The list holds up to 100"
                            + " payments out of the first 5,000 transactions of the mempool. `complete` is false if there"
                            + " may be more.")
    @APIResponse(responseCode = "200", description = "The pending payments")
    @APIResponse(responseCode = "404", description = "unknown-wallet")
    public IncomingList listIncoming(@PathParam("id") String id) {
        Wallet wallet = lookup.wallet(id);
        PendingTransactions.Reading reading = pending.get();
        Map<String, Integer> accounts = wallet.accounts().stream()
                .collect(Collectors.toMap(account -> presenter.address(account.key()), Account::index, Math::min));
        List<IncomingView> incoming = new ArrayList<>();
        for (TransactionView transaction : reading.transactions()) {
            Integer account = accounts.get(transaction.recipient());
            if (account != null && !transaction.sender().equals(transaction.recipient())) {
                if (incoming.size() == MAX_LISTED) {
                    return new IncomingList(incoming, false);
                }
                incoming.add(view(transaction, account));
            }
        }
        return new IncomingList(incoming, reading.complete());
    }

    private static IncomingView view(TransactionView transaction, int account) {
        return new IncomingView(
                transaction.id(),
                account,
                transaction.sender(),
                transaction.recipient(),
                transaction.amount(),
                Amount.ofMon(transaction.amount()).toCoins(),
                transaction.memo());
    }
}
