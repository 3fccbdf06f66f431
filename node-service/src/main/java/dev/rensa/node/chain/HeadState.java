package dev.rensa.node.chain;

import dev.rensa.node.chain.asset.AssetIndex;
import dev.rensa.node.chain.asset.HoldIndex;
import dev.rensa.node.chain.asset.Redemptions;
import dev.rensa.node.chain.asset.SaleReversals;
import dev.rensa.node.chain.asset.ShopFigures;
import dev.rensa.node.chain.asset.ShopIssues;
import dev.rensa.node.chain.block.ChainHead;
import dev.rensa.node.chain.state.StoredEntries;
import dev.rensa.node.chain.storage.Column;
import dev.rensa.node.chain.storage.HeaderRecord;
import dev.rensa.node.chain.storage.Records;
import dev.rensa.node.chain.storage.StorageException;
import dev.rensa.node.chain.storage.StorageReader;
import dev.rensa.protocol.api.hold.HoldQuery;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.block.RulesVersion;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.state.AssetState;
import dev.rensa.protocol.state.HashedEntry;
import dev.rensa.protocol.state.StateEntry;
import dev.rensa.protocol.state.StateKey;
import dev.rensa.protocol.state.StateReader;
import dev.rensa.protocol.transaction.HoldTerms;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The head, its state and the indexes of its assets, all from one moment. Valid during {@link ChainView#atHead}. */
public final class HeadState implements StateReader {

    private final ChainHead head;
    private final StorageReader storage;

    HeadState(ChainHead head, StorageReader storage) {
        this.head = head;
        this.storage = storage;
    }

    public ChainHead head() {
        return head;
    }

    @Override
    public StateEntry entry(StateKey key) {
        return StoredEntries.get(storage, key);
    }

    /** See {@link AssetIndex#assets}. */
    public List<AssetState> assets(String after, int limit) {
        return AssetIndex.assets(storage, after, limit).stream()
                .map(this::requireAsset)
                .toList();
    }

    /** An asset that another entry names. */
    public AssetState requireAsset(AssetId id) {
        return asset(id).orElseThrow(() -> new StorageException("the store is damaged: it lacks the asset " + id));
    }

    /** See {@link AssetIndex#holdings}. */
    public List<HashedEntry> holdings(PublicKey holder, @Nullable AssetId asset, byte[] after, int limit) {
        return AssetIndex.holdings(storage, holder, asset, after, limit);
    }

    public Optional<HoldTerms> hold(Hash id) {
        return HoldIndex.find(storage, id);
    }

    /** See {@link HoldIndex#scan}. */
    public void scanHolds(HoldQuery query, byte[] after, Predicate<HoldTerms> reader) {
        HoldIndex.scan(storage, query, after, reader);
    }

    /** The time of the block whose state this node imported; empty if it began with block 0. */
    public OptionalLong snapshotMillis() {
        HeaderRecord base = AuditBase.record(storage);
        return base == null
                ? OptionalLong.empty()
                : OptionalLong.of(base.header().timestampMillis());
    }

    /** See {@link SaleReversals#of}. */
    public List<SaleReversals.Row> reversals(AssetId asset, TransactionId sale, int limit) {
        return SaleReversals.of(storage, asset, sale, limit);
    }

    /** Whether this node has applied every block that can have undone a transaction. */
    public boolean hasAllReversalsOf(TransactionId sale) {
        HeaderRecord base = AuditBase.record(storage);
        if (base == null || base.header().version() < RulesVersion.REFUNDS) {
            return true;
        }
        byte[] place = storage.get(Column.POSITIONS, sale.toBytes());
        return place != null && Records.decodePlace(place).height() > base.height();
    }

    /** See {@link ShopIndex#byShop}. */
    public Map<PublicKey, ShopFigures> redemptions(AssetId asset, Day from, Day to) {
        return Redemptions.INDEX.byShop(storage, asset, from, to);
    }

    /** See {@link ShopIssues}. Only the issuer names these shops, so they need no pages. */
    public Map<PublicKey, ShopFigures> issues(AssetId asset, Day from, Day to) {
        return ShopIssues.INDEX.byShop(storage, asset, from, to);
    }

    /** See {@link ShopIndex#at}. */
    public ShopFigures redeemedAt(AssetId asset, Day from, Day to, PublicKey shop) {
        return Redemptions.INDEX.at(storage, asset, from, to, shop);
    }

    /** See {@link ShopIndex#page}. */
    public SequencedMap<PublicKey, ShopFigures> shops(
            AssetId asset, Day from, Day to, @Nullable PublicKey after, int limit) {
        return Redemptions.INDEX.page(storage, asset, from, to, after, limit);
    }
}
