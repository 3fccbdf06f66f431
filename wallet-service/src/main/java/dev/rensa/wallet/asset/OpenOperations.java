package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetId;
import dev.rensa.protocol.crypto.PublicKey;
import dev.rensa.protocol.execution.LotChange;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Issue;
import dev.rensa.protocol.transaction.AssetOperation.Movement;
import dev.rensa.protocol.transaction.AssetOperation.Refund;
import dev.rensa.protocol.transaction.HoldOperation;
import dev.rensa.protocol.transaction.HoldTerms;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the open transfers of one account will take from lots, and what they will issue or refund. Their credits do not count, so
 * any of them can fail without uncovering another one. Not thread-safe.
 */
public final class OpenOperations {

    private final Map<LotKey, BigInteger> debits = new HashMap<>();
    private final Map<AssetId, BigInteger> issued = new HashMap<>();
    private final Map<HoldTerms, BigInteger> endingHolds = new HashMap<>();

    public void add(PublicKey sender, List<AssetOperation> operations) {
        count(sender, operations, 1);
    }

    /** Takes away what was added before. */
    public void remove(PublicKey sender, List<AssetOperation> operations) {
        count(sender, operations, -1);
    }

    /** The units that are reserved in a lot, capped at 2⁶³ − 1. */
    public long debit(LotKey lot) {
        return capped(debits.get(lot));
    }

    /** Whether an open transfer takes or releases a hold. */
    boolean ends(HoldTerms hold) {
        return endingHolds.containsKey(hold);
    }

    long issued(AssetId asset) {
        return capped(issued.get(asset));
    }

    private void count(PublicKey sender, List<AssetOperation> operations, int sign) {
        for (AssetOperation operation : operations) {
            if (operation instanceof Issue || operation instanceof Refund) {
                change(issued, operation.asset(), sign * ((Movement) operation).amount());
            }
            if (operation instanceof HoldOperation hold && !(hold instanceof HoldOperation.Place)) {
                change(endingHolds, hold.terms(), sign);
            }
            for (LotChange change : LotChange.of(operation, sender)) {
                if (change.change() < 0) {
                    change(debits, change.lot(), -sign * change.change());
                }
            }
        }
    }

    private static <K> void change(Map<K, BigInteger> sums, K key, long units) {
        if (sums.merge(key, BigInteger.valueOf(units), BigInteger::add).signum() == 0) {
            sums.remove(key);
        }
    }

    private static long capped(@Nullable BigInteger sum) {
        return sum == null ? 0 : sum.min(BigInteger.valueOf(Long.MAX_VALUE)).longValueExact();
    }
}
