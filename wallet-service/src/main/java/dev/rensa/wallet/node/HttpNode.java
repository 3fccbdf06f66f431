package dev.rensa.wallet.node;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.NodeApi;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.GenesisDocument;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeCalls;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.NodeTroubleException;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls a node through its REST API. */
public final class HttpNode implements Node {

    private static final System.Logger LOG = System.getLogger(HttpNode.class.getName());

    private final String url;
    private final NodeCalls calls;
    private final NodeApi api;

    /**
     * Prepares a client; nothing is sent yet.
     *
     * @param timeout longest wait for an answer
     */
    public HttpNode(URI url, Duration connectTimeout, Duration timeout) {
        this(url, new NodeCalls(url, timeout), connectTimeout);
    }

    private HttpNode(URI url, NodeCalls calls, Duration connectTimeout) {
        this(url, calls, calls.client(connectTimeout).build(NodeApi.class));
    }

    /** With a client that exists already. */
    HttpNode(URI url, NodeCalls calls, NodeApi api) {
        this.url = url.toString();
        this.calls = calls;
        this.api = api;
    }

    @Override
    public String url() {
        return url;
    }

    @Override
    public StatusView status() {
        return call(api::status);
    }

    @Override
    public GenesisDocument genesis() {
        return call(api::genesis);
    }

    @Override
    public AccountView account(String address) {
        return call(() -> api.account(address));
    }

    @Override
    public MempoolPage pending(@Nullable String after) {
        return call(() -> api.mempool("fee", null, "pending", after, MAX_BATCH));
    }

    @Override
    public FeesView fees() {
        return call(api::fees);
    }

    @Override
    public BatchView submit(List<Transaction> transactions) {
        ByteWriter packed =
                new ByteWriter(transactions.stream().mapToInt(Transaction::size).sum());
        transactions.forEach(transaction -> transaction.write(packed));
        try {
            return calls.await(() -> api.submitPacked(packed.toBytes()));
        } catch (NodeRefusalException e) {
            throw new SubmissionRefusedException(
                    e.problem().code(), "the node at " + url + " refuses transactions: " + e.getMessage());
        } catch (NodeTroubleException e) {
            throw unavailable(e);
        }
    }

    @Override
    public Optional<Block> block(long height) {
        return find(() -> Block.decode(api.rawBlock(Long.toString(height))));
    }

    @Override
    public Optional<BlockHash> hashAt(long height) {
        return find(() -> api.headers(height, 1).headers().stream()
                        .filter(header -> header.height() == height)
                        .map(header -> BlockHash.fromHex(header.hash()))
                        .findFirst())
                .flatMap(Function.identity());
    }

    @Override
    public void close() {
        if (api instanceof Closeable client) {
            try {
                client.close();
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "the client of node {0} could not be closed", url);
            }
        }
    }

    @Override
    public Optional<BlockPosition> blockOf(TransactionId transaction) {
        return find(() -> position(api.transaction(transaction.toHex()))).flatMap(Function.identity());
    }

    private static Optional<BlockPosition> position(TransactionView view) {
        return view.block() == null || view.height() == null
                ? Optional.empty()
                : Optional.of(new BlockPosition(view.height(), BlockHash.fromHex(view.block())));
    }

    private <T> T call(Supplier<@Nullable T> request) {
        try {
            return calls.require(request);
        } catch (NodeTroubleException e) {
            throw unavailable(e);
        }
    }

    private <T> Optional<T> find(Supplier<@Nullable T> request) {
        try {
            return calls.ask(request);
        } catch (BelowBaseException e) {
            return Optional.empty();
        } catch (NodeTroubleException e) {
            throw unavailable(e);
        }
    }

    private static NodeUnavailableException unavailable(Exception e) {
        return new NodeUnavailableException(String.valueOf(e.getMessage()), e);
    }

    @Override
    public String toString() {
        return url;
    }
}
