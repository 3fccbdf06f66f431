package dev.rensa.explorer.observe;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.ExplanationView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.FinalityView;
import dev.rensa.protocol.api.ForksView;
import dev.rensa.protocol.api.HeadersPage.HeaderView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.NodeApi;
import dev.rensa.protocol.api.PeersView;
import dev.rensa.protocol.api.QuorumApi;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.SubmissionView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.NodeCalls;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeTroubleException;
import io.quarkus.rest.client.reactive.QuarkusRestClientBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node over HTTP, through the contract that the node itself implements. Safe for use by many threads. */
public final class RestNodeClient implements NodeClient {

    private static final int MAX_MEMPOOL_PAGE = 1_000;

    private final URI url;
    private final NodeCalls calls;
    private final NodeApi api;
    private final QuorumApi quorum;

    /**
     * Prepares a client; nothing is sent yet.
     *
     * @param connectTimeout how long a connection may take
     * @param answerTimeout how long an answer may take
     */
    public RestNodeClient(URI url, Duration connectTimeout, Duration answerTimeout) {
        this.url = url;
        this.calls = new NodeCalls(url, answerTimeout);
        QuarkusRestClientBuilder builder = calls.client(connectTimeout);
        this.api = builder.build(NodeApi.class);
        this.quorum = builder.build(QuorumApi.class);
    }

    @Override
    public URI url() {
        return url;
    }

    @Override
    public StatusView status() throws NodeTroubleException {
        return required(NodeApi::status);
    }

    @Override
    public Genesis genesis() throws NodeTroubleException {
        return required(node -> node.genesis().toGenesis());
    }

    @Override
    public Optional<Block> block(BlockHash hash) throws NodeTroubleException {
        return ask(node -> Block.decode(node.rawBlock(hash.toHex())));
    }

    @Override
    public List<Block> blocksFrom(long height, int limit) throws NodeTroubleException {
        Optional<byte[]> page = ask(node -> node.rawChain(height, limit));
        return page.isEmpty() ? List.of() : BlockPages.decode(page.get(), height, url);
    }

    @Override
    public Optional<BlockHash> hashAt(long height) throws NodeTroubleException {
        return header(height, header -> BlockHash.fromHex(header.hash()));
    }

    @Override
    public Optional<Head> headAt(long height) throws NodeTroubleException {
        return header(
                height,
                header -> new Head(
                        BlockHash.fromHex(header.hash()),
                        height,
                        ReportReader.work(header.work()),
                        header.timestampMillis()));
    }

    /**
     * Reads the canonical header at a height, which even a node that joined from a snapshot has. A malformed header is
     * reported as a node failure. The page is empty above the tip, so a 404 is an error.
     */
    private <T> Optional<T> header(long height, Function<HeaderView, T> reading) throws NodeTroubleException {
        return required(
                node -> node.headers(height, 1).headers().stream().findFirst().map(reading));
    }

    @Override
    public ForksView forks() throws NodeTroubleException {
        return required(NodeApi::forks);
    }

    @Override
    public PeersView peers() throws NodeTroubleException {
        return required(node -> node.peers(0, 1));
    }

    @Override
    public MempoolPage mempool(String order, int limit) throws NodeTroubleException {
        return required(node -> node.mempool(order, null, null, null, limit));
    }

    @Override
    public MempoolPage mempoolOf(String address) throws NodeTroubleException {
        return required(node -> node.mempool("fee", address, null, null, MAX_MEMPOOL_PAGE));
    }

    @Override
    public AccountView account(String address) throws NodeTroubleException {
        return required(node -> node.account(address));
    }

    @Override
    public FeesView fees() throws NodeTroubleException {
        return required(NodeApi::fees);
    }

    @Override
    public ExplanationView explain(TransactionId id) throws NodeTroubleException {
        return required(node -> node.explainTransaction(id.toHex()));
    }

    @Override
    public SubmissionView submit(Transaction transaction) throws NodeTroubleException, NodeRefusalException {
        return calls.await(() -> api.submitRaw(transaction.toBytes(), false));
    }

    @Override
    public Optional<TransactionView> transaction(TransactionId id) throws NodeTroubleException {
        return ask(node -> node.transaction(id.toHex()));
    }

    @Override
    public Optional<ValidatorsView> validators() throws NodeTroubleException {
        return calls.ask(quorum::validators);
    }

    @Override
    public Optional<FinalityView> finality(BlockHash hash) throws NodeTroubleException {
        return ask(node ->
                        Optional.ofNullable(node.block(hash.toHex()).finality()).map(RestNodeClient::complete))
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
    public Optional<ReceiptDocument> receipt(TransactionId id) throws NodeTroubleException {
        return calls.ask(() -> quorum.receipt(id.toHex()));
    }

    @Override
    public void close() {
        try {
            ((Closeable) api).close();
            ((Closeable) quorum).close();
        } catch (IOException e) {
            throw new UncheckedIOException("the client of " + url + " could not be closed", e);
        }
    }

    private <T> T required(Function<NodeApi, @Nullable T> call) throws NodeTroubleException {
        return calls.require(() -> call.apply(api));
    }

    private <T> Optional<T> ask(Function<NodeApi, @Nullable T> call) throws NodeTroubleException {
        return calls.ask(() -> call.apply(api));
    }
}
