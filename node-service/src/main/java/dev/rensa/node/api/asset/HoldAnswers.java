package dev.rensa.node.api.asset;

import dev.rensa.node.chain.HeadState;
import dev.rensa.protocol.address.Address;
import dev.rensa.protocol.api.hold.HeldList;
import dev.rensa.protocol.api.hold.HoldQuery;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.api.hold.HoldsPage;
import dev.rensa.protocol.api.hold.LegView;
import dev.rensa.protocol.api.route.HoldApi;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.HoldTerms;
import dev.rensa.protocol.transaction.Leg;
import dev.rensa.protocol.verdict.RejectionReason;
import dev.rensa.service.http.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the answers about holds from one state and one ledger time. */
public final class HoldAnswers {

    /** The holds that one request may have added up. They take about a tenth of a second. */
    private static final int MAX_SUMMED = 100_000;

    private final HeadState state;
    private final String addressPrefix;
    private final long timeMillis;
    private final AssetAnswers assets;
    private final Map<AssetId, Day> todays = new HashMap<>();
    private int summed;

    /** See {@link AssetAnswers#AssetAnswers}. */
    public HoldAnswers(HeadState state, String addressPrefix, long clockMillis) {
        this.state = state;
        this.addressPrefix = addressPrefix;
        this.timeMillis = Math.max(clockMillis, state.head().header().timestampMillis());
        this.assets = new AssetAnswers(state, addressPrefix, clockMillis);
    }

    public HoldsPage page(
            @Nullable PublicKey payer,
            @Nullable PublicKey payee,
            @Nullable String asset,
            @Nullable String after,
            int limit) {
        if (asset != null && payer == null && payee == null) {
            throw ProblemException.malformed("`asset` needs `payer` or `payee`");
        }
        HoldQuery query = new HoldQuery(payer, payee, asset == null ? null : idOf(asset));
        List<HoldTerms> found = new ArrayList<>();
        state.scanHolds(query, HexFormat.of().parseHex(after == null ? "" : after), terms -> {
            found.add(terms);
            return found.size() <= limit;
        });
        return new HoldsPage(
                found.stream()
                        .limit(limit)
                        .map(terms -> HoldView.of(terms, addressPrefix))
                        .toList(),
                found.size() > limit ? HexFormat.of().formatHex(query.position(found.get(limit - 1))) : null,
                state.head().height(),
                timeMillis);
    }

    private AssetId idOf(String asset) {
        return asset.equals(HoldApi.COINS)
                ? AssetId.ZERO
                : assets.require(asset).id();
    }

    public HoldView hold(Hash id) {
        return state.hold(id)
                .map(terms -> HoldView.of(terms, addressPrefix))
                .orElseThrow(() -> new ProblemException(
                        RejectionReason.NOT_FOUND, "no open hold has this id: it was taken, released or never placed"));
    }

    public HeldList held(List<PublicKey> payers) {
        return new HeldList(payers.stream().map(this::held).toList());
    }

    private HeldList.HeldView held(PublicKey payer) {
        Map<AssetId, Long> sums = new LinkedHashMap<>();
        state.scanHolds(new HoldQuery(payer, null, null), new byte[0], terms -> {
            if (!hasExpired(terms.held())) {
                sums.merge(terms.held().asset(), terms.held().amount(), Math::addExact);
            }
            return ++summed <= MAX_SUMMED;
        });
        return new HeldList.HeldView(
                new Address(addressPrefix, payer).toString(),
                sums.entrySet().stream()
                        .map(sum -> LegView.of(new Leg(sum.getKey(), Day.NEVER, sum.getValue())))
                        .toList(),
                summed <= MAX_SUMMED);
    }

    private boolean hasExpired(Leg leg) {
        return !leg.lastDay().isNever()
                && leg.lastDay()
                        .isBefore(todays.computeIfAbsent(
                                leg.asset(),
                                id -> state.requireAsset(id).definition().dayAt(timeMillis)));
    }
}
