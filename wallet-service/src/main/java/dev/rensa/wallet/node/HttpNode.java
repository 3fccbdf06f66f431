package dev.rensa.wallet.node;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.BatchView;
import dev.rensa.protocol.api.MempoolPage;
import dev.rensa.protocol.api.TransactionView;
import dev.rensa.protocol.api.ValidatorsView;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.joint.ProposalView;
import dev.rensa.protocol.api.joint.ProposalsView;
import dev.rensa.protocol.api.route.AssetApi;
import dev.rensa.protocol.api.route.HistoryApi;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.receipt.ReceiptDocument;
import dev.rensa.protocol.transaction.Transaction;
import dev.rensa.service.batch.SharedReads;
import dev.rensa.service.node.BelowBaseException;
import dev.rensa.service.node.NodeCalls;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.RestNode;
import dev.rensa.wallet.node.Node.BlockPosition;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls a node through its REST API. */
public final class HttpNode extends RestNode implements Node {

    /** Assets whose reads are kept ready. Few are in use at the same time. */
    private static final int MAX_ASSETS = 256;

    private final String url;

    private final AccountReads<AccountView> accounts;

    /** By the asset that they ask for; empty for all assets. */
    private final Map<Optional<String>, AccountReads<LotsView>> lots = new ConcurrentHashMap<>();

    /** By the name that they ask for. */
    private final Map<String, SharedReads<String, Optional<AssetView>>> assets = new ConcurrentHashMap<>();

    /**
     * Prepares a client; nothing is sent yet.
     *
     * @param timeout longest wait for an answer
     */
    public HttpNode(URI url, Duration connectTimeout, Duration timeout) {
        this(url, new NodeCalls(url, timeout), connectTimeout);
    }

    private HttpNode(URI url, NodeCalls calls, Duration connectTimeout) {
        this(
                url,
                calls,
                calls.client(connectTimeout).build(NodeApi.class),
                calls.client(connectTimeout).build(QuorumApi.class),
                calls.client(connectTimeout).build(HistoryApi.class));
    }

    /** With a client that exists already. */
    HttpNode(URI url, NodeCalls calls, NodeApi api, QuorumApi quorum, HistoryApi history) {
        super(calls, api, quorum, history);
        this.url = url.toString();
        this.accounts = new AccountReads<>(
                calls, api::account, list -> api.accounts(list).accounts(), AccountView::address);
    }

    @Override
    public String url() {
        return url;
    }

    @Override
    public boolean isSilent() {
        return calls.isSilent();
    }

    @Override
    public AccountView account(String address) {
        return accounts.read(address).orElseGet(() -> super.account(address));
    }

    /** Concurrent requests for one asset share a call that begins after all of them. */
    @Override
    public Optional<AssetView> asset(String name) {
        if (assets.size() > MAX_ASSETS) {
            assets.clear();
        }
        var shared = assets.computeIfAbsent(name, _ -> new SharedReads<>(1, _ -> Map.of(name, super.asset(name))));
        return AccountReads.await(shared, name).orElseThrow();
    }

    /** A shared call has short pages, so it answers only for accounts whose lots fit into one. */
    @Override
    public LotsView lots(String address, @Nullable String asset, @Nullable String after, int limit)
            throws NodeRefusalException {
        Optional<LotsView> whole = after == null && limit == AssetApi.MAX_LOTS
                ? lotsOf(asset)
                        .read(address)
                        .filter(page -> page.next() == null
                                || page.lots().size() + page.standings().size() == limit)
                : Optional.empty();
        return whole.isPresent() ? whole.get() : super.lots(address, asset, after, limit);
    }

    private AccountReads<LotsView> lotsOf(@Nullable String asset) {
        if (lots.size() > MAX_ASSETS) {
            lots.clear();
        }
        return lots.computeIfAbsent(
                Optional.ofNullable(asset),
                _ -> new AccountReads<>(
                        calls,
                        address -> api.lots(address, asset, null, AssetApi.MAX_LOTS),
                        list -> api.lotsOfAccounts(list, asset).accounts(),
                        LotsView::address));
    }

    @Override
    public boolean hearsQuorum() {
        return calls.attempt(quorum::validators)
                .filter(view -> view.validators().stream()
                                .filter(ValidatorsView.ValidatorView::connected)
                                .count()
                        >= view.quorum())
                .isPresent();
    }

    @Override
    public MempoolPage pending(@Nullable String after) {
        return calls.require(() -> api.mempool("fee", null, "pending", after, MAX_BATCH));
    }

    @Override
    public MempoolPage mempool(@Nullable String after) {
        return calls.require(() -> api.mempool("arrival", null, null, after, MAX_BATCH));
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
        }
    }

    @Override
    public Optional<Block> block(long height) {
        return find(() -> Block.decode(api.rawBlock(Long.toString(height))));
    }

    @Override
    public List<Block> blocks(long from, int limit) {
        return find(() -> readAll(new ByteReader(api.rawChain(from, limit)), Block::read))
                .orElse(List.of());
    }

    @Override
    public Optional<BlockPosition> blockOf(TransactionId transaction) {
        return find(() -> position(api.transaction(transaction.toHex()))).flatMap(Function.identity());
    }

    @Override
    public ReceiptDocument receipt(TransactionId transaction) throws NodeRefusalException {
        return calls.command(() -> quorum.receipt(transaction.toHex()));
    }

    @Override
    public Optional<ProposalsView> proposals(String address) {
        return calls.attempt(() -> api.proposals(address));
    }

    @Override
    public void share(ProposalView proposal) throws NodeRefusalException {
        var _ = calls.command(() -> api.share(proposal));
    }

    private static Optional<BlockPosition> position(TransactionView view) {
        return view.block() == null || view.height() == null
                ? Optional.empty()
                : Optional.of(new BlockPosition(view.height(), BlockHash.fromHex(view.block())));
    }

    private <T> Optional<T> find(Supplier<@Nullable T> request) {
        try {
            return calls.find(request);
        } catch (BelowBaseException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return url;
    }
}
