package dev.rensa.wallet.payment;

import dev.rensa.protocol.api.asset.ReversalsView;
import dev.rensa.protocol.api.asset.ReversalsView.ReversalView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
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
import dev.rensa.wallet.asset.MinedReversal;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.Redemption;
import dev.rensa.wallet.asset.SaleRefunds;
import dev.rensa.wallet.node.CanonicalChain;
import dev.rensa.wallet.node.Node;
import dev.rensa.wallet.node.Nodes;
import dev.rensa.wallet.node.UnknownHistoryException;
import dev.rensa.wallet.problem.WalletProblem;
import dev.rensa.wallet.transfer.ChainStore;
import dev.rensa.wallet.transfer.FollowedBlock;
import dev.rensa.wallet.transfer.Transfer;
import dev.rensa.wallet.transfer.TransferStore;
import dev.rensa.wallet.transfer.writer.RefundLimit;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds the redemptions that refunds undo, and chooses the lots that come back. Thread-safe. */
@Singleton
public final class RefundPreparer {

    private final Nodes nodes;
    private final TransferStore transfers;
    private final ChainStore refunds;

    public RefundPreparer(Nodes nodes, TransferStore transfers, ChainStore refunds) {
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
        return find(asset, sale).redemption();
    }

    private record MinedSale(Redemption redemption, FollowedBlock block) {}

    /** A sale that this service has paid and noted needs no block, which the nodes may have deleted. */
    private MinedSale find(AssetDefinition asset, TransactionId id) {
        BlockHash network = nodes.requireNetwork().hash();
        return refunds.notedSale(network, asset.id(), id)
                .flatMap(noted -> transfers.lastFinal(network, noted.payer(), noted.nonce() + 1))
                .flatMap(own -> inTransfer(asset, id, own))
                .orElseGet(() -> inBlocks(asset, id));
    }

    /** The chain may have lost the block of a transfer that is still stored as final. */
    private Optional<MinedSale> inTransfer(AssetDefinition asset, TransactionId id, Transfer own) {
        Transaction transaction = own.transaction();
        FollowedBlock block = own.minedIn();
        if (transaction == null || !transaction.id().equals(id) || block == null) {
            return Optional.empty();
        }
        // Another replica may have seen the block on a node that is ahead of the best one.
        if (!chain().has(block) && nodes.usable().stream().noneMatch(node -> has(node, block))) {
            throw new ProblemException(
                    WalletProblem.SALE_PENDING, "no node has the block of this sale now: wait, and try again");
        }
        return Optional.of(new MinedSale(only(asset, transaction), block));
    }

    private static boolean has(Node node, FollowedBlock block) {
        try {
            return node.hashAt(block.height()).equals(Optional.of(block.hash()));
        } catch (NodeUnavailableException e) {
            return false;
        }
    }

    private MinedSale inBlocks(AssetDefinition asset, TransactionId id) {
        CanonicalChain chain = chain();
        try {
            return chain.blockOf(id).flatMap(position -> chain.block(position.height())).stream()
                    .flatMap(block -> block.transactions().stream()
                            .filter(each -> each.id().equals(id))
                            .map(each ->
                                    new MinedSale(only(asset, each), new FollowedBlock(block.height(), block.hash()))))
                    .findFirst()
                    .orElseThrow(() -> notASale(
                            "no block has the transaction " + id + ": name the `transactionId` of a final redemption"));
        } catch (UnknownHistoryException e) {
            throw new ProblemException(WalletProblem.HISTORY_MISSING, String.valueOf(e.getMessage()));
        }
    }

    private CanonicalChain chain() {
        return nodes.chain().orElseThrow(() -> new NodeUnavailableException(nodes.reasons()));
    }

    private static Redemption only(AssetDefinition asset, Transaction transaction) {
        List<Redemption> found = Redemption.in(transaction, asset.id());
        if (found.size() != 1) {
            throw notASale("the transaction " + transaction.id() + " redeems "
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
    private List<Refund> lotsOf(PublicKey sender, Refund refund, AssetDefinition asset, List<AssetOperation> earlier) {
        MinedSale mined = find(asset, refund.sale());
        Redemption sale = mined.redemption();
        if (!sale.shop().equals(refund.shop())) {
            throw notASale("the transaction " + sale.id() + " redeems " + asset.symbol() + " at another shop");
        }
        BlockHash network = note(mined);
        List<Transfer> open = transfers.open(network, sender);
        SaleRefunds known = refunds.refundsOf(network, sale.asset(), sale.id());
        return sale.divide(refund, Math.max(0, RefundLimit.left(known, open) - known.refundedBy(earlier)));
    }

    /** Who has paid a redemption, if that is still known. */
    public Optional<PublicKey> payer(AssetDefinition asset, TransactionId sale) {
        try {
            return Optional.of(redemption(asset, sale).payer());
        } catch (ProblemException e) {
            return Optional.empty();
        }
    }

    /** Stores a final redemption with all its reversals, or refuses. After this call its refunds need no old block. */
    public void noteAll(AssetDefinition asset, Transfer spending) {
        TransactionId id = Objects.requireNonNull(spending.transaction()).id();
        note(inTransfer(asset, id, spending).orElseGet(() -> inBlocks(asset, id)));
    }

    /** Stores the reversals of any transaction, as far as the nodes know them. */
    public void noteKnown(AssetId asset, TransactionId id) {
        ask(nodes.requireNetwork().hash(), asset, id);
    }

    /**
     * Returns the network. The database lacks the refunds in blocks that it has not read. Any node but an own one may
     * hide them, so the others suffice only for a sale from the time in which the wallet has followed the chain.
     */
    private BlockHash note(MinedSale mined) {
        BlockHash network = nodes.requireNetwork().hash();
        Redemption sale = mined.redemption();
        Answers answers = ask(network, sale.asset(), sale.id());
        if (!answers.isComplete()) {
            throw new ProblemException(
                    WalletProblem.HISTORY_MISSING,
                    "no node that answers knows all refunds of the transaction " + sale.id()
                            + ": add a node that has every block since then to rensa.wallet.nodes");
        }
        if (!answers.hasOwn()
                && refunds.latestNonces(network, mined.block().height()).isEmpty()) {
            throw new NodeUnavailableException("the sale " + sale.id()
                    + " is older than this service's payments, so its refund needs an own node: try again later");
        }
        refunds.noteSale(network, sale, mined.block());
        return network;
    }

    private record Answers(boolean isComplete, boolean hasOwn) {}

    /** Asks the nodes for the reversals that name a transaction, and stores the new ones. */
    private Answers ask(BlockHash network, AssetId asset, TransactionId id) {
        List<ReversalView> known = refunds.reversalsOf(network, asset, Set.of(id));
        List<ReversalView> found = new ArrayList<>();
        boolean isComplete = false;
        boolean hasOwnAnswer = false;
        for (Node node : nodes.usable()) {
            if (isComplete && (hasOwnAnswer || node.isSilent())) {
                break;
            }
            try {
                ReversalsView view = node.reversals(asset.toHex(), id.toHex());
                boolean isOwn = nodes.trusts(node);
                hasOwnAnswer |= isOwn;
                if (isOwn || view.complete()) {
                    found.addAll(isOwn ? view.transactions() : proven(node, view, known, asset, id));
                    isComplete |= view.complete();
                }
            } catch (NodeRefusalException | NodeUnavailableException e) {
                // The next one may know.
            }
        }
        found.removeAll(known);
        if (!found.isEmpty()) {
            refunds.noteReversals(network, asset, id, found);
        }
        return new Answers(isComplete, hasOwnAnswer);
    }

    /** Reads new reversals from the blocks that a node names. A false amount would stay in the database. */
    private static List<ReversalView> proven(
            Node node, ReversalsView claim, List<ReversalView> known, AssetId asset, TransactionId id) {
        if (claim.transactions() == null || claim.transactions().stream().anyMatch(Objects::isNull)) {
            throw new NodeUnavailableException(node.url() + " sent a malformed list of refunds");
        }
        return claim.transactions().stream()
                .filter(each -> known.stream().noneMatch(it -> it.transaction().equals(each.transaction())))
                .map(ReversalView::height)
                .distinct()
                .map(height -> node.block(height)
                        .orElseThrow(() -> new NodeUnavailableException(node.url() + " lacks block " + height)))
                .flatMap(block -> MinedReversal.in(block).stream())
                .filter(each -> each.asset().equals(asset) && each.sale().equals(id))
                .map(MinedReversal::sums)
                .toList();
    }

    private static ProblemException notASale(String detail) {
        return new ProblemException(WalletProblem.NOT_A_SALE, detail);
    }
}
