package dev.rensa.wallet.node;

import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.joint.ProposalView;
import dev.rensa.protocol.api.joint.ProposalsView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.node.ProofSource;
import dev.rensa.service.proof.Proofs;
import dev.rensa.service.proof.ProvenReads;
import dev.rensa.wallet.node.Node.BlockPosition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A node whose blocks are proven. So is the position of a transaction, but not its absence. */
public final class ProvenNode extends ProvenReads implements Node {

    /** The highest advised rate in mon per KiB, or so many minimum fees if that is more. */
    private static final long MAX_RATE = 4_000_000;

    private static final long MAX_RATE_IN_MINIMUMS = 40;

    private final Node node;

    /** The transactions of the block that was looked up last. A takeover looks up many of one block. */
    private volatile @Nullable Contents last;

    private record Contents(BlockPosition position, Set<TransactionId> ids) {}

    public <N extends Node & ProofSource> ProvenNode(N node, Proofs proofs) {
        super(node.url(), node, node, proofs);
        this.node = node;
    }

    @Override
    public Optional<Block> block(long height) {
        return page(height, 1, () -> node.block(height).stream().toList()).stream()
                .findFirst();
    }

    @Override
    public List<Block> blocks(long from, int limit) {
        return page(from, limit, () -> node.blocks(from, limit));
    }

    @Override
    public Optional<BlockPosition> blockOf(TransactionId transaction) {
        Optional<BlockPosition> claim = node.blockOf(transaction);
        if (claim.isPresent() && !idsAt(claim.get()).contains(transaction)) {
            throw new NodeUnavailableException(url() + " does not prove where transaction " + transaction + " is");
        }
        return claim;
    }

    private Set<TransactionId> idsAt(BlockPosition position) {
        Contents known = last;
        if (known != null && known.position().equals(position)) {
            return header(position.height(), position.hash()).isPresent() ? known.ids() : Set.of();
        }
        Set<TransactionId> ids = block(position.height()).stream()
                .filter(block -> block.hash().equals(position.hash()))
                .flatMap(block -> block.transactions().stream())
                .map(Transaction::id)
                .collect(Collectors.toSet());
        last = ids.isEmpty() ? null : new Contents(position, ids);
        return ids;
    }

    /** The wallet signs these fees without asking anybody, so a node could otherwise spend a whole balance. */
    @Override
    public FeesView fees() {
        long minimum = rules().minimumFee().mon();
        long limit =
                Math.max(MAX_RATE, Math.min(minimum, Long.MAX_VALUE / MAX_RATE_IN_MINIMUMS) * MAX_RATE_IN_MINIMUMS);
        FeesView claim = node.fees();
        return new FeesView(
                claim.height(),
                minimum,
                claim.estimates().stream()
                        .map(each -> new FeesView.FeeEstimateView(
                                each.urgency(),
                                each.blocks(),
                                Math.clamp(each.feePerKib(), 0, limit),
                                Math.clamp(each.transferFee(), 0, limit),
                                each.basis()))
                        .toList());
    }

    @Override
    public String url() {
        return node.url();
    }

    @Override
    public boolean isSilent() {
        return node.isSilent();
    }

    @Override
    public boolean hearsQuorum() {
        return node.hearsQuorum();
    }

    @Override
    public MempoolPage mempool(@Nullable String after) {
        return node.mempool(after);
    }

    @Override
    public MempoolPage pending(@Nullable String after) {
        return node.pending(after);
    }

    @Override
    public BatchView submit(List<Transaction> transactions) {
        BatchView answer = node.submit(transactions);
        // The answers of two nodes are read together, so one must not spoil the other.
        if (answer.rejections() == null
                || answer.rejections().stream().anyMatch(each -> each == null || each.code() == null)) {
            throw new NodeUnavailableException(url() + " sent a malformed answer to a submission");
        }
        return answer;
    }

    @Override
    public ReceiptDocument receipt(TransactionId transaction) throws NodeRefusalException {
        return node.receipt(transaction);
    }

    @Override
    public Optional<ProposalsView> proposals(String address) {
        return node.proposals(address);
    }

    @Override
    public void share(ProposalView proposal) throws NodeRefusalException {
        node.share(proposal);
    }
}
