package dev.rensa.wallet.api.payment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.CoinTransaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.api.common.RequestReader;
import dev.rensa.wallet.api.common.WalletLookup;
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
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.LongSupplier;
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
            Wallet wallet, PaymentBodies.NewTransfer body, @Nullable String key, String actor) {
        return transfer(wallet, body, key, actor, null);
    }

    /** Reads the stored request of an approval. */
    public PreparedTransfer transfer(Wallet wallet, Approval approval) {
        return transfer(wallet, body(approval), approval.transferKey(), approval.requestedBy(), approval.id());
    }

    private PreparedTransfer transfer(
            Wallet wallet,
            PaymentBodies.NewTransfer body,
            @Nullable String key,
            String actor,
            @Nullable String approval) {
        WalletLookup.requireKeys(wallet);
        Network network = nodes.requireNetwork();
        int index = RequestReader.index(body.account());
        Account account = WalletLookup.account(wallet, index);
        AccountView sender = accounts.get(account.key());
        Order order = order(body, network, sender);
        String hash = hash(index, body, order);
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
            hashes.add(hash(index, lines.get(line).transfer(), orders.get(line)));
        }
        return new PreparedPayout(
                new PayoutRequest(network.hash(), account, orders, key, PayoutReader.hash(hashes), actor), sender);
    }

    /** Returns the request that an approval stores. */
    public PaymentBodies.NewTransfer body(Approval approval) {
        try {
            return json.readValue(approval.request(), PaymentBodies.NewTransfer.class);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the request of approval " + approval.id() + " cannot be read", e);
        }
    }

    /** Returns a request in the form that an approval stores. */
    public String json(PaymentBodies.NewTransfer body) {
        try {
            return json.writeValueAsString(body);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("could not serialise the request", e);
        }
    }

    private Order order(PaymentBodies.NewTransfer body, Network network, AccountView sender) {
        Order order = order(body, network, this::fee, () -> deadlines.lastHeight(network, sender.height()));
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

    /**
     * The content of a payment.
     *
     * @param advice the fee by urgency and size of the transaction in bytes
     * @param lastHeight last height at which it may be mined, when the request does not tell
     */
    static Order order(PaymentBodies.NewTransfer request, Network network, FeeAdvice advice, LongSupplier lastHeight) {
        if (RequestReader.isGiven(request.quantity())) {
            throw ProblemException.malformed(
                    "`quantity` is for assets: give `amount` or `coins`, or name the `asset` of a payout");
        }
        String memo = RequestReader.memo(request.memo());
        Amount fee = fee(request, network, advice, memo);
        Amount amount = RequestReader.amount(request.amount(), request.coins());
        requireSum(amount, fee);
        return new Order(
                RequestReader.address(request.recipient(), "recipient", network.addressPrefix()),
                amount,
                fee,
                RequestReader.isGiven(request.validUntil())
                        ? RequestReader.integer(request.validUntil(), "validUntil", 0)
                        : lastHeight.getAsLong(),
                memo);
    }

    /** Estimates a fee. */
    interface FeeAdvice {
        Amount of(@Nullable String urgency, int bytes);
    }

    /** The fee of a replacement, in mon. */
    public static Amount fee(PaymentBodies.NewFee request) {
        if (!RequestReader.isGiven(request.fee())) {
            throw ProblemException.malformed("the field `fee` is missing: give the new fee in mon");
        }
        return Amount.ofMon(RequestReader.integer(request.fee(), "fee", 0));
    }

    private static Amount fee(PaymentBodies.NewTransfer request, Network network, FeeAdvice advice, String memo) {
        if (!RequestReader.isGiven(request.fee())) {
            return advice.of(
                    request.urgency(), CoinTransaction.MIN_BYTES + memo.getBytes(StandardCharsets.UTF_8).length);
        }
        if (request.urgency() != null) {
            throw ProblemException.malformed("give either `fee` or `urgency`, not both");
        }
        Amount fee = Amount.ofMon(RequestReader.integer(request.fee(), "fee", 0));
        if (fee.isLessThan(network.minimumFee())) {
            throw new ProblemException(
                    RejectionReason.FEE_BELOW_MINIMUM,
                    "the fee of " + fee + " is below this network's minimum of " + network.minimumFee());
        }
        return fee;
    }

    /**
     * Distinguishes a repeated request from a different one. Omitted fields count as omitted, not as their current
     * defaults.
     */
    static String hash(int account, PaymentBodies.NewTransfer request, Order order) {
        String text = String.join(
                "|",
                Integer.toString(account),
                order.recipient().toHex(),
                Long.toString(order.amount().mon()),
                RequestReader.text(request.fee()),
                request.urgency() == null ? "-" : request.urgency(),
                RequestReader.text(request.validUntil()),
                order.memo());
        return HexFormat.of().formatHex(Sha256.hash(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static void requireSum(Amount amount, Amount fee) {
        if (amount.mon() > Long.MAX_VALUE - fee.mon()) {
            throw new ProblemException(RejectionReason.AMOUNT_OUT_OF_RANGE, "amount plus fee exceeds 2^63 - 1 mon");
        }
    }
}
