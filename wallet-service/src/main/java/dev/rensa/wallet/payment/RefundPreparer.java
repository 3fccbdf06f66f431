package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.asset.ReversalsView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.Redemption;
import dev.rensa.wallet.asset.SaleRefunds;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.ReconciliationStore;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.writer.RefundLimit;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the redemptions that refunds undo, and chooses the lots that come back. Thread-safe. */
@Singleton
public final class RefundPreparer {

    private final Nodes nodes;
    private final TransferStore transfers;
    private final ReconciliationStore refunds;

    public RefundPreparer(Nodes nodes, TransferStore transfers, ReconciliationStore refunds) {
        this.nodes = nodes;
        this.transfers = transfers;
        this.refunds = refunds;
    }

    /**
     * The redemption of an asset in a transaction.
     *
     * @throws ProblemException if there is none
     */
    public Redemption redemption(AssetDefinition asset, TransactionId sale) {
        CanonicalChain chain = nodes.chain().orElseThrow(() -> new NodeUnavailableException(nodes.reasons()));
        Transaction transaction = chain.blockOf(sale).flatMap(position -> chain.block(position.height())).stream()
                .flatMap(block -> block.transactions().stream())
                .filter(each -> each.id().equals(sale))
                .findFirst()
                .orElseThrow(() -> notASale(
                        "no block has the transaction " + sale + ": name the `transactionId` of a final redemption"));
        List<Redemption> found = Redemption.in(transaction, asset.id());
        if (found.size() != 1) {
            throw notASale("the transaction " + sale + " redeems "
                    + (found.isEmpty()
                            ? "no " + asset.symbol()
                            : asset.symbol() + " at several shops, so it is not one sale"));
        }
        return found.getFirst();
    }

    /** Divides each refund of a request among the lots of its sale, and stores what the writer needs for its limit. */
    public OperationList withLots(PublicKey sender, OperationList list) {
        List<AssetOperation> plan = new ArrayList<>();
        for (AssetOperation operation : list.requested()) {
            plan.addAll(
                    operation instanceof Refund refund
                            ? lotsOf(sender, refund, list.definition(refund.asset()), plan)
                            : List.of(operation));
        }
        if (plan.size() > AssetBody.MAX_OPERATIONS) {
            throw new ProblemException(
                    RejectionReason.SIZE_LIMIT,
                    "a transaction has at most " + AssetBody.MAX_OPERATIONS
                            + " operations, and each lot takes one: refund in parts");
        }
        return list.withPlan(plan);
    }

    /** Takes the operations that come before the refund in its request. */
    List<Refund> lotsOf(PublicKey sender, Refund refund, AssetDefinition asset, List<AssetOperation> earlier) {
        Redemption sale = redemption(asset, refund.sale());
        if (!sale.shop().equals(refund.shop())) {
            throw notASale("the transaction " + sale.id() + " redeems " + asset.symbol() + " at another shop");
        }
        BlockHash network = nodes.requireNetwork().hash();
        refunds.noteSale(network, sale, minedRefunds(sale));
        List<Transfer> open = transfers.open(network, sender);
        SaleRefunds known = refunds.refundsOf(network, sale.asset(), sale.id());
        return sale.divide(refund, Math.max(0, RefundLimit.left(known, open) - known.refundedBy(earlier)));
    }

    /** What blocks have refunded of a sale, whoever asked for it. */
    long refunded(AssetDefinition asset, TransactionId id) {
        Redemption sale = redemption(asset, id);
        BlockHash network = nodes.requireNetwork().hash();
        refunds.noteSale(network, sale, minedRefunds(sale));
        return sale.amount() - RefundLimit.left(refunds.refundsOf(network, sale.asset(), id), List.of());
    }

    /** The database lacks the refunds of a former issuer, and those from before it followed the chain. */
    private Map<TransactionId, Long> minedRefunds(Redemption sale) {
        for (Node node : nodes.usable()) {
            try {
                ReversalsView view =
                        node.reversals(sale.asset().toHex(), sale.id().toHex());
                if (view.complete()) {
                    return view.transactions().stream()
                            .filter(each -> each.refunded() > 0)
                            .collect(Collectors.toMap(
                                    each -> TransactionId.fromHex(each.transaction()),
                                    ReversalsView.ReversalView::refunded));
                }
            } catch (NodeRefusalException | NodeUnavailableException e) {
                // The next one may know.
            }
        }
        throw new ProblemException(
                WalletProblem.HISTORY_MISSING,
                "no node that answers knows all refunds of the transaction " + sale.id()
                        + ": add a node that has every block since then to rensa.wallet.nodes");
    }

    private static ProblemException notASale(String detail) {
        return new ProblemException(WalletProblem.NOT_A_SALE, detail);
    }
}
