package dev.rensa.wallet.asset;

import dev.rensa.protocol.asset.AssetDefinition;
import dev.rensa.protocol.asset.Day;
import dev.rensa.protocol.state.LotKey;
import dev.rensa.protocol.transaction.AssetBody;
import dev.rensa.protocol.transaction.AssetOperation;
import dev.rensa.protocol.transaction.AssetOperation.Redeem;
import dev.rensa.protocol.transaction.AssetTransaction;
import dev.rensa.protocol.transaction.Transaction;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Divides the redemption of a sale among transactions. Each part is a request with a {@link PartMemo}. */
public final class RedemptionParts {

    /** An account has fewer lots of one asset, so no part has a longer number. */
    private static final int HIGHEST_NUMBER = 9_999;

    private final Redeem whole;
    private final PlanningState state;

    public RedemptionParts(Redeem whole, PlanningState state) {
        this.whole = whole;
        this.state = state;
    }

    /** Whether the amount is so large that any lots could make a division necessary. */
    public boolean arePossible() {
        return whole.amount() > lotsPerPart();
    }

    /** The parts that some transactions have paid, by their numbers. */
    public NavigableMap<Integer, Long> paidBy(List<Transaction> transactions) {
        NavigableMap<Integer, Long> paid = new TreeMap<>();
        for (Transaction transaction : transactions) {
            List<AssetOperation> operations = transaction instanceof AssetTransaction it ? it.operations() : List.of();
            for (AssetOperation operation : operations) {
                if (operation instanceof Redeem lot) {
                    PartMemo.parse(lot.memo())
                            .filter(memo -> OperationList.isAlike(part(memo.number(), lot.amount()), lot))
                            .ifPresent(memo -> paid.merge(memo.number(), lot.amount(), Long::sum));
                }
            }
        }
        return paid;
    }

    /** The parts that spend the earliest lots, by their numbers. None if one is enough, or the lots have too little. */
    public NavigableMap<Integer, Long> fromLots(AssetDefinition asset, OpenOperations open) {
        LotKey first = new LotKey(state.sender(), whole.asset(), asset.dayAt(state.timeMillis()));
        LotKey last = new LotKey(state.sender(), whole.asset(), Day.NEVER);
        NavigableMap<Integer, Long> parts = new TreeMap<>();
        int perPart = lotsPerPart();
        long left = whole.amount();
        int used = 0;
        for (var lot : state.lots().subMap(first, true, last, true).entrySet()) {
            long taken = Math.min(left, lot.getValue() - open.debit(lot.getKey()));
            if (taken > 0) {
                parts.merge(used / perPart + 1, taken, Long::sum);
                left -= taken;
                used++;
            }
        }
        return left == 0 && parts.size() > 1 ? parts : new TreeMap<>();
    }

    public Redeem part(int number, long units) {
        return new Redeem(
                whole.asset(),
                whole.shop(),
                Placeholders.NO_LOT,
                units,
                memo(number).text());
    }

    public PartMemo memo(int number) {
        return new PartMemo(whole.memo(), number, whole.amount());
    }

    private int lotsPerPart() {
        int bytes = part(HIGHEST_NUMBER, whole.amount()).size();
        return Math.clamp((state.maxBytes() - Transaction.SMALLEST_BYTES) / bytes, 1, AssetBody.MAX_OPERATIONS);
    }
}
