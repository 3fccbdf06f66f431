package dev.rensa.explorer.observe;

import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.ExplanationView;
import dev.rensa.protocol.api.FinalityView;
import dev.rensa.protocol.api.ForksView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.NodeEvent.BlockConnected;
import dev.rensa.protocol.api.PeersView;
import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.member.MembersView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeUnavailableException;
import dev.rensa.service.node.ProofSource;
import dev.rensa.service.proof.Proofs;
import dev.rensa.service.proof.ProvenHeader;
import dev.rensa.service.proof.ProvenReads;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** A node whose blocks, mined transactions and accusations are proven. */
public final class ProvenObservedNode extends ProvenReads implements ObservedNode {

    private final ObservedNode node;

    public <N extends ObservedNode & ProofSource> ProvenObservedNode(N node, Proofs proofs) {
        super(node.url().toString(), node, node, proofs);
        this.node = node;
    }

    @Override
    public Optional<Block> block(BlockHash hash) {
        return node.block(hash).filter(block -> block.hash().equals(hash)).map(this::proven);
    }

    @Override
    public List<Block> blocksFrom(long height, int limit) {
        return page(height, limit, () -> node.blocksFrom(height, limit));
    }

    @Override
    public Optional<Head> headAt(long height) {
        return headerAt(height)
                .map(it -> new Head(it.hash(), height, it.work(), it.header().timestampMillis()));
    }

    @Override
    public boolean confirms(BlockConnected event) {
        try {
            String prefix = rules().addressPrefix();
            return headerInOrder(event.height(), BlockHash.fromHex(String.valueOf(event.hash())))
                    .filter(proven -> proven.work().toString().equals(event.work()))
                    .map(ProvenHeader::header)
                    .filter(header -> header.parent().toHex().equals(event.parent())
                            && header.timestampMillis() == event.timestampMillis()
                            && new Address(prefix, header.miner()).toString().equals(event.miner()))
                    .isPresent();
        } catch (NodeUnavailableException | IllegalArgumentException e) {
            return false;
        }
    }

    /** A transaction that the node calls mined or final is taken from its proven block. */
    @Override
    public Optional<TransactionView> transaction(TransactionId id) {
        return node.transaction(id)
                .flatMap(claim -> "mined".equals(claim.state()) || Boolean.TRUE.equals(claim.isFinal())
                        ? Optional.ofNullable(claim.height())
                                .flatMap(height -> mined(id, height, claim.confirmations()))
                        : Optional.of(claim));
    }

    private Optional<TransactionView> mined(TransactionId id, long height, long claimedConfirmations) {
        if (claimedConfirmations > provenHeight() - height + 1) {
            // The node has made blocks since its last status. They count when they are proven.
            var _ = status();
        }
        Genesis rules = rules();
        return blocksFrom(height, 1).stream().findFirst().flatMap(block -> {
            int index =
                    block.transactions().stream().map(Transaction::id).toList().indexOf(id);
            return index < 0
                    ? Optional.empty()
                    : Optional.of(TransactionView.ofMined(
                            block.transactions().get(index),
                            rules.addressPrefix(),
                            block.hash(),
                            height,
                            index,
                            Math.max(1, provenHeight() - height + 1),
                            rules.quorum().isPresent()));
        });
    }

    @Override
    public Optional<ValidatorsView> validators() {
        Optional<ValidatorsView> view = node.validators();
        view.map(ValidatorsView::evidence).ifPresent(this::requireEvidence);
        return view;
    }

    @Override
    public URI url() {
        return node.url();
    }

    @Override
    public ForksView forks() {
        return node.forks();
    }

    @Override
    public MembersView members() {
        return node.members();
    }

    @Override
    public PeersView peers() {
        return node.peers();
    }

    @Override
    public MempoolPage mempool(String order, int limit) {
        return node.mempool(order, limit);
    }

    @Override
    public MempoolPage mempoolOf(String address) {
        return node.mempoolOf(address);
    }

    @Override
    public ExplanationView explain(TransactionId id) {
        return node.explain(id);
    }

    @Override
    public SubmissionView submit(Transaction transaction) throws NodeRefusalException {
        return node.submit(transaction);
    }

    @Override
    public Optional<FinalityView> finality(BlockHash hash) {
        return node.finality(hash);
    }

    @Override
    public Optional<ReceiptDocument> receipt(TransactionId id) {
        return node.receipt(id);
    }
}
