package dev.rensa.wallet.node;

import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.MempoolPage;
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

    @Override
    public String url() {
        return node.url();
    }

    @Override
    public boolean isSilent() {
        return node.isSilent();
    }

    @Override
    public MempoolPage pending(@Nullable String after) {
        return node.pending(after);
    }

    @Override
    public BatchView submit(List<Transaction> transactions) {
        return node.submit(transactions);
    }

    @Override
    public ReceiptDocument receipt(TransactionId transaction) throws NodeRefusalException {
        return node.receipt(transaction);
    }

}
