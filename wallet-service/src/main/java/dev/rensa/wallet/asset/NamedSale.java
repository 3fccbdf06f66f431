package dev.rensa.wallet.asset;

import dev.rensa.protocol.crypto.TransactionId;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.AssetOperation.Reversal;
import dev.rensa.protocol.transaction.AssetOperation.Revoke;
import dev.rensa.protocol.transaction.AssetOperation.SetStanding;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The transaction that an operation undoes. */
public final class NamedSale {

    private NamedSale() {}

    public static Optional<TransactionId> in(AssetOperation operation) {
        return operation instanceof Reversal it
                ? Optional.of(it.sale())
                : EmptyReversal.in(operation).map(EmptyReversal::sale);
    }

    public static Set<TransactionId> allIn(List<AssetOperation> operations) {
        return operations.stream().flatMap(each -> in(each).stream()).collect(Collectors.toSet());
    }

    /** The same operation for another transaction. One that undoes nothing stays as it is. */
    public static AssetOperation replace(AssetOperation operation, TransactionId sale) {
        return switch (operation) {
            case Refund it ->
                new Refund(it.asset(), it.recipient(), it.shop(), sale, it.lastDay(), it.amount(), it.memo());
            case Revoke it -> new Revoke(it.asset(), it.holder(), sale, it.lastDay(), it.amount(), it.memo());
            case SetStanding it ->
                in(it).map(named -> new SetStanding(
                                it.kind(), it.asset(), it.account(), it.memo().replace(named.toHex(), sale.toHex())))
                        .orElse(it);
            default -> operation;
        };
    }
}
