package dev.rensa.wallet.api;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.wallet.key.Account;
import dev.rensa.wallet.key.Wallet;
import dev.rensa.wallet.key.WalletId;
import dev.rensa.wallet.key.Wallets;
import dev.rensa.wallet.node.AccountViews;
import dev.rensa.wallet.node.Fees;
import dev.rensa.wallet.node.Network;
import dev.rensa.wallet.node.NodeUnavailableException;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.policy.Approval;
import dev.rensa.wallet.policy.Policy;
import dev.rensa.wallet.policy.Spending;
import dev.rensa.wallet.policy.SpendingRules;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.Acceptance;
import dev.rensa.wallet.transfer.Changes;
import dev.rensa.wallet.transfer.LostLeaseException;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.PayoutRequest;
import dev.rensa.wallet.transfer.Payouts;
import dev.rensa.wallet.transfer.RequestTakenException;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferRefusedException;
import dev.rensa.wallet.transfer.TransferRequest;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.TransferWriter;
import dev.rensa.wallet.transfer.WriterReplies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Validates transfer requests, applies the policy and passes them to the writer. */
public final class TransferService {

    private static final String DEFAULT_URGENCY = "soon";

    private final Wallets wallets;
    private final Nodes nodes;
    private final AccountViews accounts;
    private final TransferWriter writer;
    private final Fees fees;
    private final Changes changes;
    private final Payouts payouts;
    private final Presenter presenter;
    private final TransferStore transfers;
    private final SpendingRules rules;
    private final ApprovalRequests approvals;
    private final int validBlocks;

    /**
     * Makes the service.
     *
     * @param validBlocks default validity of a transfer, in blocks from now
     */
    public TransferService(
            Wallets wallets,
            Nodes nodes,
            AccountViews accounts,
            Fees fees,
            TransferWriter writer,
            Changes changes,
            Payouts payouts,
            Presenter presenter,
            TransferStore transfers,
            SpendingRules rules,
            ApprovalRequests approvals,
            int validBlocks) {
        this.fees = fees;
        this.changes = changes;
        this.payouts = payouts;
        this.validBlocks = validBlocks;
        this.wallets = wallets;
        this.nodes = nodes;
        this.accounts = accounts;
        this.writer = writer;
        this.presenter = presenter;
        this.transfers = transfers;
        this.rules = rules;
        this.approvals = approvals;
    }

    /** Returns the network, which must be known before a transfer is accepted. */
    Network network() {
        return nodes.network()
                .orElseThrow(() -> new NodeUnavailableException(
                        "the network is unknown because no node has responded yet: " + nodes.reasons()));
    }

    Wallet wallet(String id) {
        return wallets.find(new WalletId(id)).orElseThrow(TransferService::unknownWallet);
    }

    /** The wallet that is to pay a transfer. */
    Wallet payer(String id, Requests.NewTransfer request) {
        return wallets.payer(new WalletId(id), RequestReader.index(request.account()))
                .orElseThrow(TransferService::unknownWallet);
    }

    static ProblemException unknownWallet() {
        return new ProblemException(WalletProblem.UNKNOWN_WALLET, "no wallet has this id: see GET /wallets");
    }

    /**
     * A transfer request with its resolved fee, last valid height and wallet policy, if any.
     *
     * @param hash distinguishes a repeated request from a different one
     */
    record Asked(
            Wallet wallet,
            Account account,
            AccountView view,
            Requests.NewTransfer request,
            Order order,
            Optional<Policy> policy,
            BlockHash network,
            String hash,
            @Nullable String idempotencyKey,
            String actor) {

        /** The name under which the policy counts this request. */
        String name() {
            return idempotencyKey == null
                    ? UUID.randomUUID().toString()
                    : SpendingRules.name(network.toHex(), wallet.id().value(), idempotencyKey, hash);
        }
    }

    /** Reads a request. */
    Asked read(Wallet wallet, Requests.NewTransfer request, @Nullable String idempotencyKey, String actor) {
        requireKeys(wallet);
        Network network = network();
        int index = RequestReader.index(request.account());
        Account account = account(wallet, index);
        AccountView view = accounts.get(presenter.address(account.key()));
        Order order = RequestReader.order(request, network, this::fee, () -> view.height() + validBlocks);
        String hash = RequestReader.hash(index, request, order);
        return new Asked(
                wallet,
                account,
                view,
                request,
                order,
                rules.policy(wallet.id().value()),
                network.hash(),
                hash,
                idempotencyKey,
                actor);
    }

    /** Stores a transfer for approval if its wallet's policy requires that; empty otherwise. */
    Optional<Approval> hold(Asked asked) {
        Wallet wallet = asked.wallet();
        if (asked.policy().isEmpty()) {
            return Optional.empty();
        }
        Optional<Approval> earlier = approvals.earlier(asked.network(), wallet, asked.hash(), asked.idempotencyKey());
        return earlier.isPresent() || isRepeated(wallet, asked.idempotencyKey())
                ? earlier
                : approvals.hold(
                        asked.network(),
                        wallet,
                        asked.policy().get(),
                        asked.request(),
                        asked.order(),
                        asked.hash(),
                        asked.idempotencyKey(),
                        asked.actor());
    }

    /** Whether this idempotency key was accepted before. A repeated request skips the policy. */
    boolean isRepeated(Wallet wallet, @Nullable String idempotencyKey) {
        return idempotencyKey != null
                && !transfers
                        .findByIdempotencyKeys(network().hash(), wallet.id(), List.of(idempotencyKey))
                        .isEmpty();
    }

    Acceptance transfer(Asked asked) {
        return transfer(asked, null);
    }

    /**
     * Creates the transfer of an approval. It uses the request's idempotency key, or else a key derived from the
     * approval. Retries, concurrent approvals and a repeated request therefore create only one transfer.
     */
    Acceptance approved(Wallet wallet, Approval approval) {
        return transfer(read(wallet, approvals.read(approval), name(approval), approval.requestedBy()), approval.id());
    }

    /** Clients cannot use this key, because an Idempotency-Key must not contain a space. */
    static String name(Approval approval) {
        return approval.idempotencyKey() == null ? "approval " + approval.id() : approval.idempotencyKey();
    }

    private Acceptance transfer(Asked asked, @Nullable String approval) {
        wallets.requireUnlocked();
        Wallet wallet = asked.wallet();
        Optional<String> counted = asked.policy().isEmpty() || isRepeated(wallet, asked.idempotencyKey())
                ? Optional.empty()
                : rules.pass(
                        wallet.id().value(),
                        asked.policy().get(),
                        spending(asked.order()),
                        approval != null,
                        asked.name());
        Acceptance acceptance = promised(
                counted,
                () -> WriterReplies.await(writer.accept(
                        new TransferRequest(
                                asked.network(),
                                asked.account(),
                                asked.order(),
                                asked.idempotencyKey(),
                                asked.hash(),
                                asked.actor(),
                                approval),
                        asked.view())));
        if (acceptance.replayed()) {
            rules.release(counted);
        }
        return acceptance;
    }

    /** Releases the counted amount if it is certain that nothing was accepted. */
    private <T> T promised(Optional<String> counted, Supplier<T> work) {
        try {
            return work.get();
        } catch (TransferRefusedException | RejectedExecutionException | LostLeaseException | RequestTakenException e) {
            rules.release(counted);
            throw e;
        }
    }

    /** An account of a wallet by its index. */
    static Account account(Wallet wallet, int index) {
        return wallet.account(index)
                .orElseThrow(() -> new ProblemException(
                        WalletProblem.UNKNOWN_ACCOUNT,
                        "wallet " + wallet.id() + " has " + wallet.accounts().size()
                                + " accounts, counted from 0; account " + index + " does not exist"));
    }

    /** Refuses what a wallet without keys cannot do. */
    static void requireKeys(Wallet wallet) {
        if (wallet.watchOnly()) {
            throw new ProblemException(WalletProblem.WATCH_ONLY, "wallet " + wallet.id() + " is watch-only: it has no keys");
        }
    }

    Payouts.Accepted payout(
            Wallet wallet, int index, List<PayoutReader.Line> lines, String idempotencyKey, String actor) {
        requireKeys(wallet);
        Network network = network();
        Account account = account(wallet, index);
        AccountView view = accounts.get(presenter.address(account.key()));
        List<Order> orders = PayoutReader.orders(
                lines, line -> RequestReader.order(line, network, this::fee, () -> view.height() + validBlocks));
        List<String> hashes = new ArrayList<>(orders.size());
        for (int line = 0; line < orders.size(); line++) {
            hashes.add(RequestReader.hash(index, lines.get(line).transfer(), orders.get(line)));
        }
        wallets.requireUnlocked();
        boolean repeated = payouts.isRepeated(network.hash(), wallet.id(), idempotencyKey);
        String hash = PayoutReader.hash(hashes);
        String name =
                SpendingRules.name("payout", network.hash().toHex(), wallet.id().value(), idempotencyKey, hash);
        Optional<String> counted = repeated
                ? Optional.empty()
                : rules.passAll(
                        wallet.id().value(),
                        orders.stream().map(TransferService::spending).toList(),
                        name);
        Payouts.Accepted accepted = promised(
                counted,
                () -> WriterReplies.await(payouts.accept(
                        new PayoutRequest(network.hash(), account, orders, idempotencyKey, hash, actor), view)));
        if (accepted.replayed()) {
            rules.release(counted);
        }
        return accepted;
    }

    Transfer raiseFee(Wallet wallet, Transfer transfer, Requests.NewFee request, String actor) {
        requirePresent("this transfer", transfer.network());
        wallets.requireUnlocked();
        Amount fee = RequestReader.fee(request);
        AccountView view = accounts.get(presenter.address(transfer.sender()));
        long amount = transfer.order().amount().mon();
        if (amount > Long.MAX_VALUE - fee.mon()) {
            throw new ProblemException(
                    RejectionReason.AMOUNT_OUT_OF_RANGE, "amount plus fee exceeds 2^63 - 1 mon");
        }
        Optional<String> counted = rules.passRaise(
                wallet.id().value(),
                spending(transfer.order().withFee(fee)),
                Math.max(0, fee.mon() - transfer.highestFee()),
                SpendingRules.name("raise", transfer.id().value(), fee.toString()));
        return promised(counted, () -> WriterReplies.await(changes.raiseFee(transfer, fee, view, actor)));
    }

    static Spending spending(Order order) {
        return new Spending(order.recipient(), order.amount(), order.fee());
    }

    /** Skips the policy check, because cancelling ends a payment and costs only a fee that is 10% higher. */
    Transfer cancel(Transfer transfer, String actor) {
        requirePresent("this transfer", transfer.network());
        wallets.requireUnlocked();
        return WriterReplies.await(changes.cancel(transfer, actor));
    }

    /** Rejects an item that belongs to a different network than the nodes. */
    void requirePresent(String what, BlockHash network) {
        BlockHash present = network().hash();
        if (!network.equals(present)) {
            throw new ProblemException(
                    WalletProblem.OTHER_NETWORK,
                    what + " belongs to network " + network + ", but the nodes are on " + present);
        }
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
            return network().minimumFee();
        }
    }
}
