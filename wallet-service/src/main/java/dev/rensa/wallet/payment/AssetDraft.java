package dev.rensa.wallet.payment;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.money.Amount;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.wallet.asset.Placeholders;
import dev.rensa.wallet.asset.Validity;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Operations on assets as the client wrote them. Null stands for a field that was left out.
 *
 * @param operations with {@link Placeholders} where the wallet decides
 * @param definitions of the assets that they name or define
 * @param validities the default validity of the assets that they define
 * @param validUntilMillis the latest ledger time at which they may be mined; 0 for always
 */
public record AssetDraft(
        List<AssetOperation> operations,
        Map<AssetId, AssetDefinition> definitions,
        Map<AssetId, Validity> validities,
        String memo,
        @Nullable Amount fee,
        @Nullable Long validUntilMillis) {}
