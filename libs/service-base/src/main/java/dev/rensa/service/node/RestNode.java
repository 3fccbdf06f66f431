package dev.rensa.service.node;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.FeesView;
import dev.rensa.protocol.api.HeadersPage.HeaderView;
import dev.rensa.protocol.api.Problem;
import dev.rensa.protocol.api.StatusView;
import dev.rensa.protocol.api.TextFormats;
import dev.rensa.protocol.api.asset.AssetDaysView;
import dev.rensa.protocol.api.asset.AssetView;
import dev.rensa.protocol.api.asset.AssetsPage;
import dev.rensa.protocol.api.asset.LotsView;
import dev.rensa.protocol.api.asset.ReversalsView;
import dev.rensa.protocol.api.asset.ShopsPage;
import dev.rensa.protocol.api.asset.StatementView;
import dev.rensa.protocol.api.hold.HeldList;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.api.hold.HoldsPage;
import dev.rensa.protocol.api.route.HistoryApi;
import dev.rensa.protocol.api.route.NodeApi;
import dev.rensa.protocol.api.route.QuorumApi;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.block.Block;
import dev.rensa.protocol.block.BlockHeader;
import dev.rensa.protocol.codec.ByteReader;
import dev.rensa.protocol.crypto.BlockHash;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.genesis.Genesis;
import dev.rensa.protocol.quorum.Certificate;
import dev.rensa.protocol.receipt.Receipt;
import dev.rensa.protocol.verdict.RejectionReason;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Calls a node through the REST contract that the node itself implements. A service adds the calls that only it needs.
 */
public class RestNode implements ProofSource, RemoteAssets {

    protected final NodeCalls calls;
    protected final NodeApi api;
    protected final QuorumApi quorum;
    private final HistoryApi history;

    protected RestNode(NodeCalls calls, NodeApi api, QuorumApi quorum, HistoryApi history) {
        this.quorum = quorum;
        this.calls = calls;
        this.api = api;
        this.history = history;
    }

    /** Throws {@link NodeTooOldException} for an unsupported release. A service uses no node without its status. */
    @Override
    public StatusView status() {
        StatusView status = calls.require(api::status);
        if (NodeRelease.isTooOld(status.version())) {
            throw new NodeTooOldException();
        }
        return status;
    }

    @Override
    public Genesis genesis() {
        return calls.require(() -> api.genesis().toGenesis());
    }

    @Override
    public AccountView account(String address) {
        return calls.require(() -> api.account(address));
    }

    @Override
    public FeesView fees() {
        return calls.require(api::fees);
    }

    @Override
    public Optional<BlockHash> hashAt(long height) {
        return header(height, header -> BlockHash.fromHex(header.hash()));
    }

    @Override
    public List<BlockHeader> headers(long from, int limit) {
        return calls.require(() -> api.headers(from, limit).headers().stream()
                .map(HeaderViews::read)
                .toList());
    }

    @Override
    public List<Certificate> certificates(long from) {
        return calls.require(() -> readAll(
                new ByteReader(Objects.requireNonNullElse(quorum.certificates(from), new byte[0])), Certificate::read));
    }

    @Override
    public List<Receipt.Change> oldChanges() {
        long tip = status().height();
        return calls.attempt(() -> Receipt.Change.readAll(new ByteReader(history.baseProof(tip))))
                .orElse(List.of());
    }

    @Override
    public Optional<CertifiedPage> certifiedBlocks(long from, int limit) {
        return calls.attempt(() -> readCertified(api.certifiedChain(from, limit)));
    }

    /** Decodes a page of {@code /chain/certified}. It is not proven yet. */
    public static CertifiedPage readCertified(byte[] bytes) {
        ByteReader page = new ByteReader(bytes);
        return new CertifiedPage(
                page.readFlag() ? Optional.of(Certificate.read(page)) : Optional.empty(), readAll(page, Block::read));
    }

    /** Reads items up to the end of a packed page. */
    protected static <T> List<T> readAll(ByteReader page, Function<ByteReader, T> item) {
        List<T> items = new ArrayList<>();
        while (page.remaining() > 0) {
            items.add(item.apply(page));
        }
        return items;
    }

    @Override
    public Optional<byte[]> statePage(long height, byte[] after) {
        String key = after.length == 0 ? null : HexFormat.of().formatHex(after);
        // The client may return null for the empty body after the last page.
        return calls.attempt(() -> Objects.requireNonNullElse(history.statePage(height, key), new byte[0]));
    }

    @Override
    public AssetsPage assets(@Nullable String after, int limit) throws NodeRefusalException {
        return calls.query(() -> api.assets(after, limit));
    }

    @Override
    public Optional<AssetView> asset(String asset) {
        try {
            String name = requireName(asset);
            return Optional.of(calls.query(() -> api.asset(name)));
        } catch (NodeRefusalException unknown) {
            return Optional.empty();
        }
    }

    @Override
    public AssetDaysView assetDays(String asset, @Nullable String from, @Nullable String to)
            throws NodeRefusalException {
        String name = requireName(asset);
        return calls.query(() -> api.assetDays(name, from, to));
    }

    @Override
    public StatementView assetStatement(String asset, @Nullable String from, @Nullable String to)
            throws NodeRefusalException {
        String name = requireName(asset);
        return calls.query(() -> api.assetStatement(name, from, to));
    }

    @Override
    public ShopsPage assetShops(
            String asset,
            @Nullable String from,
            @Nullable String to,
            @Nullable String shop,
            @Nullable String after,
            int limit)
            throws NodeRefusalException {
        String name = requireName(asset);
        return calls.query(() -> api.assetShops(name, from, to, shop, after, limit));
    }

    @Override
    public ReversalsView reversals(String asset, String sale) throws NodeRefusalException {
        String name = requireName(asset);
        String id = TransactionId.fromHex(sale).toHex();
        return calls.query(() -> api.assetReversals(name, id));
    }

    @Override
    public LotsView lots(String address, @Nullable String asset, @Nullable String after, int limit)
            throws NodeRefusalException {
        return calls.query(() -> api.lots(address, asset, after, limit));
    }

    @Override
    public HoldsPage holds(
            @Nullable String payer, @Nullable String payee, @Nullable String asset, @Nullable String after, int limit)
            throws NodeRefusalException {
        return calls.query(() -> api.holds(payer, payee, asset, after, limit));
    }

    @Override
    public Optional<HoldView> hold(Hash id) {
        return calls.find(() -> api.hold(id.toHex()));
    }

    @Override
    public HeldList held(List<String> addresses) throws NodeRefusalException {
        return calls.query(() -> api.held(String.join(",", addresses)));
    }

    /** The name becomes part of a path, where a text such as {@code ..} would reach another route. */
    private static String requireName(String asset) throws NodeRefusalException {
        if (!AssetDefinition.isSymbol(asset) && !asset.matches(TextFormats.HASH)) {
            throw new NodeRefusalException(
                    Problem.of(
                            404,
                            RejectionReason.UNKNOWN_ASSET.code(),
                            "no asset has this name: give a symbol in capitals, such as POINT, or an id of 64 hexadecimal digits"));
        }
        return asset;
    }

    /**
     * Reads the canonical header at a height. A malformed header is reported as a node failure. The page is empty above
     * the tip, so a 404 is an error.
     */
    protected <T> Optional<T> header(long height, Function<HeaderView, T> reader) {
        return calls.require(() -> api.headers(height, 1).headers().stream()
                .filter(header -> header.height() == height)
                .findFirst()
                .map(reader));
    }

    @Override
    public void close() {
        calls.close(api, quorum, history);
    }
}
