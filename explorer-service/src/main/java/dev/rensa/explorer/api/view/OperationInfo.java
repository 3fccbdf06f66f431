package dev.rensa.explorer.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.rensa.explorer.index.ChainQueries;
import dev.rensa.protocol.api.asset.DefinitionView;
import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.api.asset.TotalsView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One operation of a transaction. Only the fields of its kind are present.
 *
 * @param kind define, issue, transfer, redeem, admit, freeze, unfreeze, reclaim, hand-over, clear, certify, refund,
 *     revoke or appoint
 * @param symbol of the asset; absent, like {@code decimals} and {@code quantity}, until the index has its definition
 * @param holder whose lot is reclaimed, revoked or cleared, or whose standing changes
 * @param recipient who receives the amount, the shop of a redemption, the new issuer, or the guardian
 * @param lastDay of the lot; absent if it never expires
 * @param amount in the asset's smallest unit
 * @param quantity the same as a decimal number
 * @param day whose end the totals describe
 * @param shop whose redemption a refund undoes
 * @param sale id of the transaction that a refund or a revocation undoes; absent if it names none
 */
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
        @Nullable String sale) {

    static List<OperationInfo> of(List<OperationView> operations, ChainQueries queries) {
        Map<String, Optional<AssetDefinition>> definitions = new HashMap<>();
        return operations.stream()
                .map(it ->
                        of(it, definitions.computeIfAbsent(it.asset(), id -> queries.definition(AssetId.fromHex(id)))))
                .toList();
    }

    private static OperationInfo of(OperationView view, Optional<AssetDefinition> asset) {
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
                view.sale());
    }

    /** Whether it names an account beside its sender. */
    public boolean names(String address) {
        return address.equals(holder) || address.equals(recipient) || address.equals(shop);
    }
}
