package dev.rensa.wallet.asset;

import dev.rensa.protocol.api.asset.OperationView;
import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.codec.ByteWriter;
import dev.rensa.protocol.crypto.Hash;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.crypto.Sha256;
import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.HoldOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The operations of one transaction that pay an account, take from it, name it as the shop, or concern its hold.
 *
 * @param definitions of their assets
 */
public record ReceivedAssets(
        TransactionId transaction, Map<AssetId, AssetDefinition> definitions, List<AssetOperation> operations) {

    public ReceivedAssets {
        definitions = Map.copyOf(definitions);
        operations = List.copyOf(operations);
    }

    /** The operations of a transaction by the accounts that they concern, without its sender. */
    public static Map<PublicKey, List<AssetOperation>> byAccount(AssetTransaction transaction) {
        Map<PublicKey, List<AssetOperation>> concerned = new LinkedHashMap<>();
        for (AssetOperation operation : transaction.operations()) {
            accountsOf(operation)
                    .distinct()
                    .filter(account -> !account.equals(transaction.sender()))
                    .forEach(account -> concerned
                            .computeIfAbsent(account, _ -> new ArrayList<>())
                            .add(operation));
        }
        return concerned;
    }

    private static Stream<PublicKey> accountsOf(AssetOperation operation) {
        return switch (operation) {
            case Movement _ ->
                Stream.of(
                                OperationView.holderOf(operation),
                                OperationView.recipientOf(operation),
                                OperationView.shopOf(operation))
                        .flatMap(Optional::stream);
            case HoldOperation it -> Stream.of(it.terms().payer(), it.terms().payee());
            default -> Stream.empty();
        };
    }

    /** The id of the received payment. One transaction can pay many accounts of a wallet. */
    public static Hash idOf(TransactionId transaction, PublicKey account) {
        byte[] both = new ByteWriter(2 * PublicKey.LENGTH)
                .writeFixed(transaction)
                .writeFixed(account)
                .toBytes();
        return Hash.of(Sha256.taggedHash("rensa/received", both));
    }

    public AssetDefinition definition(AssetId asset) {
        return Objects.requireNonNull(definitions.get(asset), "a payment has the definitions of its assets");
    }
}
