package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Divides the lines of a payout among transactions. The result depends on the lines and the genesis alone. */
public final class LinePacker {

    private LinePacker() {}

    /**
     * Packs lines in their order. A line that spends counts twice, which leaves room for lines that need several lots.
     * The rule must never change, because a repeated payout is recognised by its transactions.
     *
     * @param maxBytes of one transaction
     */
    public static List<OperationList> pack(
            AssetDefinition definition, List<AssetOperation> lines, long validUntilMillis, int maxBytes) {
        Map<AssetId, AssetDefinition> definitions = Map.of(definition.id(), definition);
        int weight = lines.getFirst() instanceof Issue ? 1 : 2;
        List<OperationList> lists = new ArrayList<>();
        for (int first = 0; first < lines.size(); ) {
            int limit = Math.min(lines.size(), first + AssetBody.MAX_OPERATIONS / weight);
            int end = first + 1;
            int bytes = Transaction.SMALLEST_BYTES + weight * lines.get(first).size();
            while (end < limit && (bytes += weight * lines.get(end).size()) <= maxBytes) {
                end++;
            }
            lists.add(OperationList.of(definitions, lines.subList(first, end), validUntilMillis)
                    .asLinesFrom(first));
            first = end;
        }
        return lists;
    }
}
