package dev.rensa.wallet.store.record;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.ShopMark;
import dev.rensa.service.database.Sql;
import dev.rensa.wallet.asset.OperationList;
import dev.rensa.wallet.asset.ReceivedAssets;
import dev.rensa.wallet.received.ReceivedPayment;
import dev.rensa.wallet.transfer.Order;
import dev.rensa.wallet.transfer.Transfer;
import java.nio.charset.StandardCharsets;
import java.sql.JDBCType;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The values by which lists find one payment. See {@link SearchTerm}. */
final class PaymentTerms {
    static final String COLUMNS = "counterparty, asset, memo";

    /** The {@code asset} of a transaction that names none. Only payments of coins have NULL there. */
    private static final byte[] NO_ASSET = {0};

    private static final int EXPECTED_BYTES = 128;

    private final SequencedSet<PublicKey> counterparties = new LinkedHashSet<>();
    private final SequencedSet<AssetId> assets = new LinkedHashSet<>();
    private final SequencedSet<String> memos = new LinkedHashSet<>();
    private final PublicKey account;
    private final boolean ofAssets;

    PaymentTerms(Transfer transfer) {
        account = transfer.sender();
        ofAssets = transfer.order() instanceof Order.Assets;
        addMemo(transfer.order().memo());
        switch (transfer.order()) {
            case Order.Coins coins -> counterparties.add(coins.recipient());
            case Order.Assets order -> {
                for (AssetOperation operation : order.operations().requested()) {
                    counterparties.addAll(OperationList.counterparties(operation, account));
                    add(operation);
                }
            }
        }
    }

    PaymentTerms(ReceivedPayment payment) {
        ReceivedAssets received = payment.assets();
        account = payment.recipient();
        ofAssets = received != null;
        // The row's memo is the payment's own one, also if it is empty.
        memos.add(payment.memo());
        Optional.ofNullable(payment.sender()).ifPresent(counterparties::add);
        if (received != null) {
            received.operations().forEach(this::add);
        }
    }

    private void add(AssetOperation operation) {
        assets.addAll(operation.assets());
        addMemo(ShopMark.plainMemo(operation));
    }

    private void addMemo(String memo) {
        // A driver replaces half of a surrogate pair. The dictionary needs the text that the database will return.
        if (!memo.isEmpty()) {
            memos.add(new String(
                    ReceivedPayment.storable(memo).getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8));
        }
    }

    boolean hasSeveralAssets() {
        return assets.size() > 1;
    }

    /** The values of {@link #COLUMNS}. */
    List<Object> values() {
        return List.of(Sql.typed(counterparty(), JDBCType.BINARY), Sql.typed(asset(), JDBCType.BINARY), memo());
    }

    /** The rows for {@link #insertFurther}. */
    List<List<@Nullable Object>> further(byte[] payment) {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        BiConsumer<SearchTerm, Set<?>> add = (term, values) ->
                values.stream().skip(1).forEach(value -> rows.add(Sql.values(term.of(value), payment)));
        add.accept(SearchTerm.COUNTERPARTY, counterparties);
        add.accept(SearchTerm.ASSET, assets);
        add.accept(SearchTerm.MEMO, memos);
        return rows;
    }

    static void insertFurther(Sql sql, RowWriter writer, String table, List<List<@Nullable Object>> rows)
            throws SQLException {
        if (!rows.isEmpty()) {
            writer.insert(
                    sql, RowWriter.Insert.into(table + "_term", "term, payment").unlessPresent(), rows, row -> row);
        }
    }

    /** The dictionary for the compressed column of a new row. */
    byte[] dictionary() {
        return dictionary(account, counterparty(), asset(), memo());
    }

    /** The same for a stored row. */
    static byte[] dictionary(PublicKey account, ResultSet row) throws SQLException {
        return dictionary(account, row.getBytes("counterparty"), row.getBytes("asset"), row.getString("memo"));
    }

    private static byte[] dictionary(
            PublicKey account, byte @Nullable [] counterparty, byte @Nullable [] asset, String memo) {
        ByteWriter out = new ByteWriter(EXPECTED_BYTES).writeLong(0).writeFixed(account);
        Optional.ofNullable(asset).ifPresent(out::writeBytes);
        Optional.ofNullable(counterparty).ifPresent(out::writeBytes);
        return out.writeBytes(memo.getBytes(StandardCharsets.UTF_8)).toBytes();
    }

    private byte @Nullable [] counterparty() {
        return counterparties.isEmpty() ? null : counterparties.getFirst().toBytes();
    }

    private byte @Nullable [] asset() {
        if (assets.isEmpty()) {
            return ofAssets ? NO_ASSET : null;
        }
        return assets.getFirst().toBytes();
    }

    private String memo() {
        return memos.isEmpty() ? "" : memos.getFirst();
    }
}
