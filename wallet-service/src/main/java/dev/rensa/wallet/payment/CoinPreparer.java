package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.payment.PayoutSubmitter.PreparedPayout;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.RequestNote;
import dev.rensa.wallet.transfer.TransferRequest;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns drafts of coins into requests for the writer: it decides their fees and deadlines. Thread-safe. */
@Singleton
public final class CoinPreparer {

    private final Nodes nodes;
    private final AccountViews accounts;
    private final FeeChoice fees;
    private final Deadlines deadlines;

    public CoinPreparer(Nodes nodes, AccountViews accounts, Fees fees, Deadlines deadlines) {
        this.nodes = nodes;
        this.accounts = accounts;
        this.fees = new FeeChoice(fees);
        this.deadlines = deadlines;
    }

    public PreparedTransfer transfer(Account from, CoinDraft draft, @Nullable String key, String actor) {
        return transfer(from, draft, key, actor, null);
    }

    /** Prepares the draft that an approval has stored. Its defaults are those of now. */
    public PreparedTransfer approved(Account from, CoinDraft draft, Approval approval) {
        return transfer(from, draft, approval.transferKey(), approval.requestedBy(), approval.id());
    }

    private PreparedTransfer transfer(
            Account from, CoinDraft draft, @Nullable String key, String actor, @Nullable String approval) {
        Network network = nodes.requireNetwork();
        AccountView sender = accounts.get(from.key());
        Order order = order(draft, network, sender);
        String hash = RequestHashes.of(from.index(), draft);
        return new PreparedTransfer(
                new TransferRequest(network.hash(), from, order, key, hash, actor, approval),
                sender,
                draft.validUntilMillis() != null);
    }

    /** Begins a payout. */
    public PayoutLines payout(Account from) {
        return new PayoutLines(from, nodes.requireNetwork(), accounts.get(from.key()));
    }

    private Order order(CoinDraft draft, Network network, AccountView sender) {
        Amount fee = fees.forCoins(draft, network.minimumFee());
        if (draft.amount().mon() > Long.MAX_VALUE - fee.mon()) {
            throw new ProblemException(RejectionReason.AMOUNT_OUT_OF_RANGE, "amount plus fee exceeds 2^63 - 1 mon");
        }
        Long height = draft.validUntil();
        Long time = draft.validUntilMillis();
        long lastHeight;
        long expiresAtMillis;
        if (time != null) {
            lastHeight = time == Order.Coins.NO_EXPIRY ? 0 : deadlines.heightAfter(time, network, sender.height());
            expiresAtMillis = time;
        } else if (height != null) {
            lastHeight = height;
            expiresAtMillis = Order.Coins.NO_EXPIRY;
        } else {
            lastHeight = deadlines.lastHeight(network, sender.height());
            expiresAtMillis = deadlines.expiresAtMillis(network);
        }
        return new Order.Coins(draft.recipient(), draft.amount(), fee, lastHeight, draft.memo(), expiresAtMillis);
    }

    /** Takes the lines of a payout one by one, so that the caller can report all wrong ones. Not thread-safe. */
    public final class PayoutLines {

        private final Account from;
        private final Network network;
        private final AccountView sender;
        private final List<CoinDraft> drafts = new ArrayList<>();
        private final List<RequestNote> notes = new ArrayList<>();
        private final List<Order> orders = new ArrayList<>();

        private PayoutLines(Account from, Network network, AccountView sender) {
            this.from = from;
            this.network = network;
            this.sender = sender;
        }

        /** Adds a line, or refuses it with a {@link ProblemException}. */
        public void add(CoinDraft line, RequestNote note) {
            orders.add(order(line, network, sender));
            drafts.add(line);
            notes.add(note);
        }

        public PreparedPayout prepare(String key, String actor) {
            String hash = RequestHashes.ofCoinPayout(from.index(), drafts, notes);
            return new PreparedPayout(
                    new PayoutRequest(network.hash(), from, orders, key, hash, actor, null, notes), sender);
        }
    }
}
