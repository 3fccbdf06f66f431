package dev.rensa.wallet.api.request;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.money.Amount;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PayoutSubmitter.PreparedPayout;
import dev.rensa.wallet.payment.PreparedTransfer;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.TransferRequest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the bodies of transfers and payouts, and resolves their default fee and expiry. Thread-safe. */
public final class PaymentReader {

    static final String DEFAULT_URGENCY = "soon";

    private final Nodes nodes;
    private final AccountViews accounts;
    private final Fees fees;
    private final ObjectMapper json;
    private final Deadlines deadlines;

    public PaymentReader(Nodes nodes, AccountViews accounts, Fees fees, ObjectMapper json, Deadlines deadlines) {
        this.nodes = nodes;
        this.accounts = accounts;
        this.fees = fees;
        this.json = json;
        this.deadlines = deadlines;
    }

    public PreparedTransfer transfer(
            Wallet wallet, RequestBodies.NewTransfer body, @Nullable String key, String actor) {
        return transfer(wallet, body, key, actor, null);
    }

    /** Reads the stored request of an approval. */
    public PreparedTransfer transfer(Wallet wallet, Approval approval) {
        return transfer(wallet, body(approval), approval.transferKey(), approval.requestedBy(), approval.id());
    }

    private PreparedTransfer transfer(
            Wallet wallet,
            RequestBodies.NewTransfer body,
            @Nullable String key,
            String actor,
            @Nullable String approval) {
        WalletLookup.requireKeys(wallet);
        Network network = nodes.requireNetwork();
        int index = RequestReader.index(body.account());
        Account account = WalletLookup.account(wallet, index);
        AccountView sender = accounts.get(account.key());
        Order order = order(body, network, sender);
        String hash = RequestReader.hash(index, body, order);
        return new PreparedTransfer(
                new TransferRequest(network.hash(), account, order, key, hash, actor, approval), sender);
    }

    public PreparedPayout payout(Wallet wallet, int index, List<PayoutReader.Line> lines, String key, String actor) {
        WalletLookup.requireKeys(wallet);
        Network network = nodes.requireNetwork();
        Account account = WalletLookup.account(wallet, index);
        AccountView sender = accounts.get(account.key());
        List<Order> orders = PayoutReader.orders(lines, line -> order(line, network, sender));
        List<String> hashes = new ArrayList<>(orders.size());
        for (int line = 0; line < orders.size(); line++) {
            hashes.add(RequestReader.hash(index, lines.get(line).transfer(), orders.get(line)));
        }
        return new PreparedPayout(
                new PayoutRequest(network.hash(), account, orders, key, PayoutReader.hash(hashes), actor), sender);
    }

    /** Returns the request that an approval stores. */
    public RequestBodies.NewTransfer body(Approval approval) {
        try {
            return json.readValue(approval.request(), RequestBodies.NewTransfer.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the request of approval " + approval.id() + " cannot be read", e);
        }
    }

    /** Returns a request in the form that an approval stores. */
    public String json(RequestBodies.NewTransfer body) {
        try {
            return json.writeValueAsString(body);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not serialise the request", e);
        }
    }

    private Order order(RequestBodies.NewTransfer body, Network network, AccountView sender) {
        Order order =
                RequestReader.order(body, network, this::fee, () -> deadlines.lastHeight(network, sender.height()));
        return RequestReader.isGiven(body.validUntil()) ? order : order.expiringAt(deadlines.expiresAtMillis(network));
    }

    /** An explicit urgency requires an estimate. Other requests pay the minimum fee if no node provides one. */
    private Amount fee(@Nullable String urgency, int bytes) {
        try {
            return fees.estimate(urgency == null ? DEFAULT_URGENCY : urgency, bytes)
                    .orElseThrow(() -> ProblemException.malformed(
                            "the field `urgency` must be one of next, soon and relaxed: mined within 1, 5 or 20 "
                                    + "blocks"));
        } catch (NodeUnavailableException e) {
            if (urgency != null) {
                throw e;
            }
            return nodes.requireNetwork().minimumFee();
        }
    }
}
