package dev.rensa.explorer.observe;

import dev.rensa.protocol.api.ExplanationView;
import dev.rensa.protocol.api.FinalityView;
import dev.rensa.protocol.api.ForksView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.PeersView;
import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.member.MembersView;
import dev.rensa.protocol.api.route.HistoryApi;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeCalls;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.RestNode;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Calls a node through its REST API. Thread-safe. */
public final class RestObservedNode extends RestNode implements ObservedNode {

    private static final int MAX_MEMPOOL_PAGE = 1_000;

    private final URI url;

    /**
     * Prepares a client; nothing is sent yet.
     *
     * @param connectTimeout how long a connection may take
     * @param answerTimeout how long an answer may take
     */
    public RestObservedNode(URI url, Duration connectTimeout, Duration answerTimeout) {
        this(url, new NodeCalls(url, answerTimeout), connectTimeout);
    }

    private RestObservedNode(URI url, NodeCalls calls, Duration connectTimeout) {
        super(
                calls,
                calls.client(connectTimeout).build(NodeApi.class),
                calls.client(connectTimeout).build(QuorumApi.class),
                calls.client(connectTimeout).build(HistoryApi.class));
        this.url = url;
    }

    @Override
    public URI url() {
        return url;
    }

    @Override
    public Optional<Block> block(BlockHash hash) {
        return calls.find(() -> Block.decode(api.rawBlock(hash.toHex())));
    }

    @Override
    public List<Block> blocksFrom(long height, int limit) {
        return calls.find(() -> readAll(new ByteReader(api.rawChain(height, limit)), Block::read))
                .orElse(List.of());
    }

    @Override
    public Optional<Head> headAt(long height) {
        return header(
                height,
                header -> new Head(
                        BlockHash.fromHex(header.hash()),
                        height,
                        ReportReader.work(header.work()),
                        header.timestampMillis()));
    }

    @Override
    public ForksView forks() {
        return calls.require(api::forks);
    }

    @Override
    public PeersView peers() {
        return calls.require(() -> api.peers(0, 1));
    }

    @Override
    public MembersView members() {
        return calls.require(api::members);
    }

    @Override
    public MempoolPage mempool(String order, int limit) {
        return calls.require(() -> api.mempool(order, null, null, null, limit));
    }

    @Override
    public MempoolPage mempoolOf(String address) {
        return calls.require(() -> api.mempool("fee", address, null, null, MAX_MEMPOOL_PAGE));
    }

    @Override
    public ExplanationView explain(TransactionId id) {
        return calls.require(() -> api.explainTransaction(id.toHex()));
    }

    @Override
    public SubmissionView submit(Transaction transaction) throws NodeRefusalException {
        return calls.await(() -> api.submitRaw(transaction.toBytes(), false));
    }

    @Override
    public Optional<TransactionView> transaction(TransactionId id) {
        return calls.find(() -> api.transaction(id.toHex()));
    }

    @Override
    public Optional<ValidatorsView> validators() {
        return calls.find(quorum::validators);
    }

    @Override
    public Optional<FinalityView> finality(BlockHash hash) {
        return calls.find(() ->
                        Optional.ofNullable(api.block(hash.toHex()).finality()).map(RestObservedNode::complete))
                .flatMap(Function.identity());
    }

    /** Reports a missing field as a node failure, before it can cause an internal error. */
    private static FinalityView complete(FinalityView view) {
        return new FinalityView(
                Objects.requireNonNull(view.proposer()),
                view.slot(),
                view.finalSlot(),
                view.epoch(),
                List.copyOf(view.voters()),
                List.copyOf(view.missed()));
    }

    @Override
    public Optional<ReceiptDocument> receipt(TransactionId id) {
        return calls.find(() -> quorum.receipt(id.toHex()));
    }
}
