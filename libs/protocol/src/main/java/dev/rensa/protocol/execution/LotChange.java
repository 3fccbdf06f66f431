package dev.rensa.protocol.execution;

import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.HoldOperation;
import java.util.List;

/**
 * One change of a lot. It follows from an operation alone, without a state. The lot has not expired, except when a late
 * hold is released.
 *
 * @param change signed, in the asset's smallest unit
 */
public record LotChange(LotKey lot, long change) {

    /** The changes of an operation, a debit before a credit. Only movements and holds have any. */
    public static List<LotChange> of(AssetOperation operation, PublicKey sender) {
        if (operation instanceof HoldOperation hold) {
            return hold.changes().stream()
                    .filter(it -> !it.leg().isCoins())
                    .map(it -> new LotChange(
                            new LotKey(it.account(), it.leg().asset(), it.leg().lastDay()), it.amount()))
                    .toList();
        }
        if (!(operation instanceof AssetOperation.Movement movement)) {
            return List.of();
        }
        return switch (movement) {
            case AssetOperation.Issue it -> List.of(credit(it.recipient(), it));
            case AssetOperation.Send it -> List.of(debit(sender, it), credit(it.recipient(), it));
            case AssetOperation.Redeem it -> List.of(debit(sender, it));
            case AssetOperation.Reclaim it -> List.of(debit(it.holder(), it), credit(it.recipient(), it));
            case AssetOperation.Refund it -> List.of(credit(it.recipient(), it));
            case AssetOperation.Revoke it -> List.of(debit(it.holder(), it));
        };
    }

    private static LotChange credit(PublicKey holder, AssetOperation.Movement movement) {
        return new LotChange(new LotKey(holder, movement.asset(), movement.lastDay()), movement.amount());
    }

    private static LotChange debit(PublicKey holder, AssetOperation.Movement movement) {
        return new LotChange(new LotKey(holder, movement.asset(), movement.lastDay()), -movement.amount());
    }

    public PublicKey holder() {
        return lot.holder();
    }
}
