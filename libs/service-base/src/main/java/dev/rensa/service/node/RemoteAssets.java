package dev.rensa.service.node;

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
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The assets of one node. An asset is named by its id or its symbol, a day like {@code 2027-03-31}. Each call blocks
 * for a bounded time, and throws {@link NodeUnavailableException} if there is no valid response. Thread-safe.
 *
 * <p>A {@link NodeRefusalException} is the caller's mistake, such as an unknown asset or a day that does not exist. A
 * service can pass its problem on.
 */
public interface RemoteAssets {

    /** A page of the assets by symbol. It is empty on a network without assets. */
    AssetsPage assets(@Nullable String after, int limit) throws NodeRefusalException;

    /** An asset; empty if the node knows none of this name. */
    Optional<AssetView> asset(String asset);

    /** The figures day by day. A missing bound leaves the period open. */
    AssetDaysView assetDays(String asset, @Nullable String from, @Nullable String to) throws NodeRefusalException;

    /** The statement of a period; by default of this month until today. */
    StatementView assetStatement(String asset, @Nullable String from, @Nullable String to) throws NodeRefusalException;

    /** A page of the sums per shop in the period of a statement, or only the sum of {@code shop}. */
    ShopsPage assetShops(
            String asset,
            @Nullable String from,
            @Nullable String to,
            @Nullable String shop,
            @Nullable String after,
            int limit)
            throws NodeRefusalException;

    /** The refunds and revocations that name a transaction, whose id is hexadecimal. */
    ReversalsView reversals(String asset, String sale) throws NodeRefusalException;

    /** A page of open holds. {@link dev.rensa.protocol.api.route.HoldApi#holds} explains the parameters. */
    HoldsPage holds(
            @Nullable String payer, @Nullable String payee, @Nullable String asset, @Nullable String after, int limit)
            throws NodeRefusalException;

    /** An open hold; empty if the node knows none with this id. */
    Optional<HoldView> hold(Hash id);

    /** What accounts have reserved in open holds. */
    HeldList held(List<String> addresses) throws NodeRefusalException;

    /** A page of an account's lots and standings, of one asset or of all. */
    LotsView lots(String address, @Nullable String asset, @Nullable String after, int limit)
            throws NodeRefusalException;
}
