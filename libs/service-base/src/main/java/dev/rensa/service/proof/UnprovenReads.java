package dev.rensa.service.proof;

import dev.rensa.protocol.api.AccountView;
import dev.rensa.protocol.api.FeesView;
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
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.service.node.NodeRefusalException;
import dev.rensa.service.node.RemoteAssets;
import dev.rensa.service.node.RemoteNode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Passes on the answers of a node that no proof covers: balances, nonces, fees and sums. */
public abstract class UnprovenReads implements RemoteNode, RemoteAssets {

    private final RemoteNode node;
    private final RemoteAssets assets;

    UnprovenReads(RemoteNode node, RemoteAssets assets) {
        this.node = node;
        this.assets = assets;
    }

    @Override
    public AccountView account(String address) {
        return node.account(address);
    }

    @Override
    public FeesView fees() {
        return node.fees();
    }

    @Override
    public AssetsPage assets(@Nullable String after, int limit) throws NodeRefusalException {
        return assets.assets(after, limit);
    }

    @Override
    public Optional<AssetView> asset(String asset) {
        return assets.asset(asset);
    }

    @Override
    public AssetDaysView assetDays(String asset, @Nullable String from, @Nullable String to)
            throws NodeRefusalException {
        return assets.assetDays(asset, from, to);
    }

    @Override
    public StatementView assetStatement(String asset, @Nullable String from, @Nullable String to)
            throws NodeRefusalException {
        return assets.assetStatement(asset, from, to);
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
        return assets.assetShops(asset, from, to, shop, after, limit);
    }

    @Override
    public ReversalsView reversals(String asset, String sale) throws NodeRefusalException {
        return assets.reversals(asset, sale);
    }

    @Override
    public HoldsPage holds(
            @Nullable String payer, @Nullable String payee, @Nullable String asset, @Nullable String after, int limit)
            throws NodeRefusalException {
        return assets.holds(payer, payee, asset, after, limit);
    }

    @Override
    public Optional<HoldView> hold(Hash id) {
        return assets.hold(id);
    }

    @Override
    public HeldList held(List<String> addresses) throws NodeRefusalException {
        return assets.held(addresses);
    }

    @Override
    public LotsView lots(String address, @Nullable String asset, @Nullable String after, int limit)
            throws NodeRefusalException {
        return assets.lots(address, asset, after, limit);
    }
}
