package dev.rensa.explorer.api.view;

import dev.rensa.explorer.api.view.HoldInfo.HoldTermsInfo;
import dev.rensa.explorer.api.view.HoldInfo.LegInfo;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.api.hold.LegView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.money.Amount;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Adds symbols and quantities to the terms of holds. For one response. */
public final class HoldViews {

    private final ChainQueries queries;
    private @Nullable String coinSymbol;

    public HoldViews(ChainQueries queries) {
        this.queries = queries;
    }

    public HoldTermsInfo terms(HoldView view) {
        LegView price = view.price();
        return new HoldTermsInfo(
                view.id(),
                view.payer(),
                view.payee(),
                leg(view.held()),
                price == null ? null : leg(price),
                view.deadlineMillis(),
                view.memo());
    }

    public LegInfo leg(LegView view) {
        String id = view.asset();
        if (id == null) {
            if (coinSymbol == null) {
                coinSymbol = queries.coinSymbol().orElse(null);
            }
            return new LegInfo(null, coinSymbol, Amount.COIN_DECIMALS, null, 0, null).withAmount(view.amount());
        }
        Optional<AssetDefinition> asset = queries.definition(AssetId.fromHex(id));
        return new LegInfo(
                        id,
                        asset.map(AssetDefinition::symbol).orElse(null),
                        asset.map(AssetDefinition::decimals).orElse(null),
                        view.lastDay(),
                        0,
                        null)
                .withAmount(view.amount());
    }
}
