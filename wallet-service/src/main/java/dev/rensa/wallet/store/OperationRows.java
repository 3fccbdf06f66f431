package dev.rensa.wallet.store;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes the operations of new transfers and received payments. Lists find them by these rows. */
final class OperationRows {

    private static final String COLUMNS = "position, asset, counterparty, memo";

    private OperationRows() {}

    static void insertTransfers(Sql sql, List<Transfer> transfers) throws SQLException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (Transfer transfer : transfers) {
            if (!(transfer.order() instanceof Order.Assets assets)) {
                continue;
            }
            List<AssetOperation> operations = assets.operations().requested();
            for (int position = 0; position < operations.size(); position++) {
                AssetOperation operation = operations.get(position);
                for (PublicKey counterparty : OperationList.counterparties(operation, transfer.sender())) {
                    rows.add(Sql.values(transfer.id().value(), values(position, operation, counterparty)));
                }
            }
        }
        sql.batch(Sql.insert("transfer_operation", "transfer_id, " + COLUMNS), rows, row -> row);
    }

    static void insertReceived(Sql sql, List<ReceivedPayment> payments) throws SQLException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        for (ReceivedPayment payment : payments) {
            ReceivedAssets assets = payment.assets();
            Set<List<Object>> written = new HashSet<>();
            for (int position = 0;
                    assets != null && position < assets.operations().size();
                    position++) {
                PublicKey sender = Objects.requireNonNull(payment.sender(), "assets have a sender");
                List<Object> values = values(position, assets.operations().get(position), sender);
                // The lots of one redemption differ only in their positions, so the first row finds them all.
                if (written.add(values.subList(1, values.size()))) {
                    rows.add(Sql.values(payment.network().toHex(), payment.id().toHex(), values));
                }
            }
        }
        sql.batch(Sql.insert("received_operation", "network, payment_id, " + COLUMNS), rows, row -> row);
    }

    private static List<Object> values(int position, AssetOperation operation, PublicKey counterparty) {
        String memo = ReceivedPayment.storable(ShopMark.plainMemo(operation));
        return List.of(position, operation.asset().toHex(), counterparty.toHex(), memo);
    }
}
