package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.protocol.api.asset.DefinitionView;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.api.asset.TotalsView;
import dev.rensa.protocol.api.hold.HoldView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One operation of a transaction. Only the fields of its kind are present. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OperationInfo(
        String kind,
        String asset,
        @Nullable String symbol,
        @Nullable Integer decimals,
        @Nullable String holder,
        @Nullable String recipient,
        @Nullable String lastDay,
        @Nullable Long amount,
        @Nullable String quantity,
        @Nullable DefinitionView definition,
        @Nullable String day,
        @Nullable TotalsView totals,
        String memo,
        @Nullable String shop,
        @Nullable String sale,
        HoldInfo.@Nullable HoldTermsInfo hold,
        @Nullable Long taken) {

    static List<OperationInfo> of(List<OperationView> operations, ChainQueries queries) {
        Map<String, Optional<AssetDefinition>> definitions = new HashMap<>();
        HoldViews holds = new HoldViews(queries);
        return operations.stream()
                .map(it -> of(
                        it,
                        definitions.computeIfAbsent(it.asset(), id -> queries.definition(AssetId.fromHex(id))),
                        holds))
                .toList();
    }

    private static OperationInfo of(OperationView view, Optional<AssetDefinition> asset, HoldViews holds) {
        HoldView hold = view.hold();
        Long amount = view.amount();
        DefinitionView defined = view.definition();
        return new OperationInfo(
                view.kind(),
                view.asset(),
                defined != null
                        ? defined.symbol()
                        : asset.map(AssetDefinition::symbol).orElse(null),
                asset.map(AssetDefinition::decimals).orElse(null),
                view.holder(),
                view.recipient(),
                view.lastDay(),
                amount,
                amount == null ? null : asset.map(it -> it.toQuantity(amount)).orElse(null),
                defined,
                view.day(),
                view.totals(),
                view.memo(),
                view.shop(),
                view.sale(),
                hold == null ? null : holds.terms(hold),
                view.taken());
    }

    /** Whether it names an account beside its sender. */
    public boolean names(String address) {
        return address.equals(holder)
                || address.equals(recipient)
                || address.equals(shop)
                || (hold != null && (address.equals(hold.payer()) || address.equals(hold.payee())));
    }

    /** Whether it pays or returns coins to the payer of a hold. */
    public boolean paysCoinsToPayer(String address) {
        if (hold == null || kind.equals("hold") || !address.equals(hold.payer())) {
            return false;
        }
        HoldInfo.LegInfo price = hold.price();
        if (taken != null && price != null) {
            return price.asset() == null;
        }
        return hold.held().asset() == null
                && (taken == null || taken < hold.held().amount());
    }
}
